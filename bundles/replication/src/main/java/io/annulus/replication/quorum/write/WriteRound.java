package io.annulus.replication.quorum.write;

import io.annulus.api.ReplicaAnswer.Outcome;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.Participant;
import io.annulus.replication.quorum.Verdict;
import io.annulus.replication.quorum.WriteQuorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The targets of one write under one ring, and their replies. After a ring change, the next round inherits the
 * replies of the replicas that are still targets. Owned by the event loop.
 */
final class WriteRound {

    /** Limits the messages of a write in a large ring in which all nodes are full. */
    private static final int MOST_REPLACED = 8;

    private final Placement placement;
    private final List<Target> targets;
    private final WriteQuorum quorum;
    private final int lineage;
    private List<RingMember> replaced = List.of();
    private long refusedForEpoch;
    private boolean sent;
    private boolean hasUnreachable;
    private boolean uncoveredTaken;

    /**
     * Creates the first round.
     *
     * @param reachable selects the replicas that are asked
     */
    WriteRound(Placement placement, PutCommand command, boolean synced, Predicate<RingMember> reachable) {
        this(placement, command, synced, WritePlan.of(placement, command.demand(), false, reachable), 0);
    }

    private WriteRound(Placement placement, PutCommand command, boolean synced, List<Target> targets, int lineage) {
        this.placement = placement;
        this.lineage = lineage;
        this.targets = targets;
        this.quorum = new WriteQuorum(
                WritePlan.needs(placement, targets, command.acks(), synced && !placement.isNarrowed()),
                participants(targets),
                command.demand().spread(),
                synced);
    }

    /** The next round under another ring. Its new targets are idle. */
    WriteRound under(Placement next, PutCommand command, boolean synced, Predicate<RingMember> reachable) {
        return next(next, command, synced, reachable, isKeptForAll());
    }

    /** The next round under the same ring, in which stand-ins keep the record for all owners. They are idle in it. */
    WriteRound keptForAll(PutCommand command, boolean synced, Predicate<RingMember> reachable) {
        return next(placement, command, synced, reachable, true);
    }

    /**
     * The next round under the same ring, if a stand-in can replace an awaited replica that is no longer reachable, or if a write without
     * stand-ins can ask an owner that has returned.
     */
    Optional<WriteRound> withReachable(PutCommand command, boolean synced, Predicate<RingMember> reachable) {
        boolean hasReturned = anyTarget(i ->
                !targets.get(i).reachable() && reachable.test(targets.get(i).member()));
        if (hasReturned && !anyTarget(i -> targets.get(i).hintFor().isPresent())) {
            return Optional.of(under(placement, command, synced, reachable));
        }
        if (!anyTarget(
                i -> quorum.isAwaited(i) && !reachable.test(targets.get(i).member()))) {
            return Optional.empty();
        }
        return Optional.of(under(placement, command, synced, reachable))
                .filter(next -> next.anyTarget(i ->
                        next.quorum.isIdle(i) && next.targets.get(i).hintFor().isPresent()));
    }

    /** Whether a stand-in on which the write relies has refused it or failed. */
    boolean hasFailedStandIn() {
        return hasUnreachable && isKeptForAll() && anyTarget(this::isFailedStandIn);
    }

    /** The next round under the same ring, in which the next nodes of the preference list replace the failed stand-ins, if it can reach W. */
    Optional<WriteRound> withOtherStandIns(PutCommand command, boolean synced, Predicate<RingMember> reachable) {
        List<Target> planned = new ArrayList<>(targets);
        List<RingMember> failed = new ArrayList<>(replaced);
        Predicate<RingMember> untried = reachable.and(member -> !failed.contains(member));
        for (int i = 0; i < targets.size() && failed.size() < MOST_REPLACED; i++) {
            Optional<Target> other = isFailedStandIn(i)
                    ? WritePlan.nextStandIn(targets.get(i).hintFor().orElseThrow(), placement, planned, untried)
                    : Optional.empty();
            if (other.isPresent()) {
                failed.add(planned.set(i, other.get()).member());
            }
        }
        if (failed.size() == replaced.size()) {
            return Optional.empty();
        }
        WriteRound round = new WriteRound(placement, command, synced, planned, lineage);
        round.replaced = failed;
        round.refusedForEpoch = refusedForEpoch;
        IntStream.range(0, targets.size())
                .filter(i -> planned.get(i).isSameCopy(targets.get(i)))
                .forEach(i -> round.quorum.carryOver(i, quorum, i));
        return Optional.of(round).filter(next -> next.quorum.verdict() != Verdict.IMPOSSIBLE);
    }

    private boolean isFailedStandIn(int replica) {
        return targets.get(replica).hintFor().isPresent()
                && !quorum.isAwaited(replica)
                && (quorum.outcome(replica) == Outcome.REFUSED || quorum.outcome(replica) == Outcome.UNKNOWN);
    }

    /** An owner and its stand-in never both count: one that has acknowledged gets none, and one that has a stand-in is no longer awaited. */
    private WriteRound next(
            Placement next, PutCommand command, boolean synced, Predicate<RingMember> reachable, boolean forAll) {
        boolean kept = placement.isKeptUnder(next);
        Predicate<RingMember> counted =
                reachable.or(member -> kept && next.replicas().takesWrites(member.node()) && hasAcknowledged(member));
        List<Target> planned = WritePlan.of(next, command.demand(), forAll, counted);
        WriteRound round = new WriteRound(next, command, synced, planned, kept ? lineage : lineage + 1);
        for (int i = 0; kept && i < round.targets.size(); i++) {
            int formerly = indexOf(round.targets.get(i));
            if (formerly >= 0 && quorum.outcome(formerly) != Outcome.NOT_ASKED && !isRefusedForEpoch(formerly)) {
                round.quorum.carryOver(i, quorum, formerly);
                if (round.hasStandIn(round.targets.get(i).member())) {
                    round.quorum.failed(i);
                }
            }
        }
        return round;
    }

    private boolean hasAcknowledged(RingMember owner) {
        int replica = indexOf(new Target(owner, Optional.empty(), true));
        return replica >= 0 && quorum.outcome(replica) == Outcome.ACKNOWLEDGED;
    }

    private boolean hasStandIn(RingMember owner) {
        return targets.stream()
                .anyMatch(
                        target -> target.hintFor().isPresent() && target.owner().equals(owner.node()));
    }

    boolean reachesAnOwner() {
        return targets.stream().anyMatch(target -> target.hintFor().isEmpty() && target.reachable());
    }

    private boolean anyTarget(IntPredicate condition) {
        return IntStream.range(0, targets.size()).anyMatch(condition);
    }

    /** Whether a stand-in has refused an optional copy, which it may accept once the write relies on it. */
    boolean isDeclined(int replica) {
        return targets.get(replica).isOptional() && quorum.outcome(replica) == Outcome.REFUSED;
    }

    /** Whether a round of {@link #keptForAll} can complete the write if no further owner acknowledges. */
    boolean canRelyOnStandIns() {
        return hasUnreachable
                && (quorum.verdict() == Verdict.REACHED
                        ? !isInGoodHands()
                        : !isKeptForAll() && anyTarget(this::isFailedStandIn));
    }

    /**
     * Whether the counted copies will reach the surviving owners after any failure. That holds if owners alone meet W,
     * or if the stand-ins keep the record for every owner.
     */
    boolean isInGoodHands() {
        return quorum.isHeldByOwners() || isKeptForAll();
    }

    /** Whether no owner of the key can lack the record, even after a power cut. */
    boolean isSyncedByAllOwners() {
        return !placement.isNarrowed() && quorum.isSyncedByAll();
    }

    /** The stand-ins of a round all have the same kind of custody. */
    private boolean isKeptForAll() {
        for (Target target : targets) {
            if (target.hintFor().isPresent() && target.hintFor().get().ofAll()) {
                return true;
            }
        }
        return false;
    }

    /** Marks the unreachable targets as not asked. */
    void skipUnreachable() {
        for (int i = 0; i < targets.size(); i++) {
            hasUnreachable |= !targets.get(i).reachable();
            if (!targets.get(i).reachable() && quorum.isIdle(i)) {
                quorum.notAsked(i);
            }
        }
    }

    /** Every target has been asked or skipped. */
    void markSent() {
        sent = true;
    }

    boolean isSent() {
        return sent;
    }

    /** The unreachable owners that have no stand-in. Only the first call returns them, so that each gets one hint. */
    List<NodeId> takeUncovered() {
        if (uncoveredTaken || !hasUnreachable) {
            return List.of();
        }
        uncoveredTaken = true;
        return WritePlan.uncovered(targets);
    }

    /** The replicas that have acknowledged, stand-ins first. */
    List<RingMember> holders() {
        List<RingMember> holders = new ArrayList<>();
        for (int i = targets.size() - 1; i >= 0; i--) {
            if (quorum.outcome(i) == Outcome.ACKNOWLEDGED) {
                holders.add(targets.get(i).member());
            }
        }
        return holders;
    }

    Placement placement() {
        return placement;
    }

    List<Target> targets() {
        return targets;
    }

    WriteQuorum quorum() {
        return quorum;
    }

    /** The index in this round of a replica that was asked in {@code asked}, or -1 if its reply no longer counts. */
    int whose(WriteRound asked, int replica) {
        if (asked == this) {
            return replica;
        }
        return asked.lineage == lineage ? indexOf(asked.targets.get(replica)) : -1;
    }

    /** A replica rejected the epoch. It stays awaited and is asked again under the next ring. */
    void refusedForEpoch(int replica) {
        refusedForEpoch |= 1L << replica;
    }

    /** Whether some replica waits for another ring. */
    boolean waitsForRing() {
        return refusedForEpoch != 0;
    }

    private boolean isRefusedForEpoch(int replica) {
        return (refusedForEpoch >>> replica & 1) != 0;
    }

    private int indexOf(Target target) {
        for (int i = 0; i < targets.size(); i++) {
            if (targets.get(i).isSameCopy(target)) {
                return i;
            }
        }
        return -1;
    }

    private static List<Participant> participants(List<Target> targets) {
        Participant[] participants = new Participant[targets.size()];
        for (int i = 0; i < participants.length; i++) {
            participants[i] = targets.get(i).participant();
        }
        return List.of(participants);
    }
}
