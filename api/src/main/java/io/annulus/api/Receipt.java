package io.annulus.api;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The replicas that took part in an operation, and the guarantee that follows from their replies. It never overstates: stand-ins
 * (sloppy-quorum replicas) and replicas that are not {@linkplain ReplicaAnswer#admitted admitted} do not count toward an overlap.
 *
 * @param guarantee the guarantee that was met
 * @param ringEpoch the epoch of the ring that chose the replicas, or 0 if there was none
 * @param copies the effective N: the keyspace's, or the number of members that own data if that is less
 * @param required the number of replies required (R or W)
 * @param received how many of them arrived
 * @param replicas each replica's reply, owners first
 * @param fallbacks the number of preferred options that failed; 0 if the first succeeded
 * @param ageMillis the age of a cached result; 0 if the replicas were asked for this read
 */
public record Receipt(
        Guarantee guarantee,
        long ringEpoch,
        int copies,
        int required,
        int received,
        List<ReplicaAnswer> replicas,
        int fallbacks,
        long ageMillis) {

    public Receipt {
        Objects.requireNonNull(guarantee, "guarantee");
        replicas = List.copyOf(replicas);
    }

    /** The receipt of an operation that needed no fallback. */
    public Receipt(
            Guarantee guarantee, long ringEpoch, int copies, int required, int received, List<ReplicaAnswer> replicas) {
        this(guarantee, ringEpoch, copies, required, received, replicas, 0, 0);
    }

    /** The receipt of an operation that contacted no replica. */
    public static Receipt none(int required) {
        return new Receipt(Guarantee.EVENTUAL, 0, 0, required, 0, List.of());
    }

    /** Each replica with its outcome, for messages: {@code node1 acknowledged, node2 not asked}. */
    public String summary() {
        return replicas.isEmpty()
                ? "no replica was asked"
                : replicas.stream()
                        .map(answer -> answer.node() + " "
                                + answer.outcome()
                                        .name()
                                        .toLowerCase(Locale.ROOT)
                                        .replace('_', ' '))
                        .collect(Collectors.joining(", "));
    }

    /** Returns a copy with the given number of fallbacks. */
    public Receipt afterFallbacks(int number) {
        return new Receipt(guarantee, ringEpoch, copies, required, received, replicas, number, ageMillis);
    }

    /** Returns a copy with the guarantee {@link Guarantee#EVENTUAL}. */
    public Receipt promisingNothing() {
        return new Receipt(Guarantee.EVENTUAL, ringEpoch, copies, required, received, replicas, fallbacks, ageMillis);
    }

    /** Returns a copy for a read that is served from an earlier result, whose quorum overlapped the keyspace's W. */
    public Receipt bounded(long age) {
        return new Receipt(Guarantee.BOUNDED, ringEpoch, copies, required, received, replicas, fallbacks, age);
    }

    /** The number of owners that succeeded and are known to hold every write that they have acknowledged. */
    public int admittedOwners() {
        return count(answer -> answer.role() == ReplicaAnswer.Role.OWNER && answer.admitted());
    }

    /** The number of owners that succeeded, but may have lost or not yet streamed earlier writes. */
    public int otherOwners() {
        return count(answer -> answer.role() == ReplicaAnswer.Role.OWNER && !answer.admitted());
    }

    /** How many stand-ins acknowledged. */
    public int standIns() {
        return count(answer -> answer.role() == ReplicaAnswer.Role.STAND_IN);
    }

    /** The number of failure domains (racks) in which a replica succeeded. */
    public int domains() {
        return (int) replicas.stream()
                .filter(answer -> answer.isDone() && !answer.rack().isEmpty())
                .map(ReplicaAnswer::rack)
                .distinct()
                .count();
    }

    private int count(Predicate<ReplicaAnswer> kind) {
        int count = 0;
        for (int i = 0; i < replicas.size(); i++) {
            count += replicas.get(i).isDone() && kind.test(replicas.get(i)) ? 1 : 0;
        }
        return count;
    }
}
