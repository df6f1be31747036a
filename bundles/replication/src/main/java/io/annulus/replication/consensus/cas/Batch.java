package io.annulus.replication.consensus.cas;

import io.annulus.api.Receipt;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The commands of one round, and the value that they make. The updates come first, each on the result of the one before, and count as one write.
 * The last has the ballot's number as its version, and the others, whose results are never stored, have the numbers just below. Owned by the
 * event loop.
 */
final class Batch {
    private static final int MOST_UPDATES = 64;
    private static final int MOST_COMMANDS = 256;

    /** An update whose function must be called. */
    record Call(PendingFunction update, KeyFunction.Input input) {}

    private final List<PendingFunction> updates = new ArrayList<>();
    private final List<PendingCommand> commands = new ArrayList<>();
    private final Ballots ballots;
    private final String keyspace;

    /** Those that the proposal decides. The others wait for the next round. */
    private final List<Pending> included = new ArrayList<>();

    private final List<PendingFunction> writers = new ArrayList<>();
    private KeyValue result;
    private KeyValue proposed;

    /**
     * Takes commands in their order. No update overtakes a write.
     *
     * @param expectedMillis how long an update will probably take from now
     */
    Batch(Collection<Pending> waiting, long expectedMillis, Ballots ballots, String keyspace) {
        this.ballots = ballots;
        this.keyspace = keyspace;
        boolean followsWrite = false;
        for (Pending pending : waiting) {
            if (pending instanceof PendingCommand command && commands.size() < MOST_COMMANDS) {
                commands.add(command);
                followsWrite |= command.command.writes();
            } else if (pending instanceof PendingCommand) {
                break;
            } else if (pending instanceof PendingFunction update
                    && !followsWrite
                    && updates.size() < MOST_UPDATES
                    && update.isReady(expectedMillis)) {
                updates.add(update);
            }
        }
    }

    boolean isEmpty() {
        return updates.isEmpty() && commands.isEmpty();
    }

    boolean writes() {
        return !updates.isEmpty() || commands.stream().anyMatch(pending -> pending.command.writes());
    }

    boolean needsRound() {
        return !updates.isEmpty() || commands.stream().anyMatch(Pending::needsRound);
    }

    /** Whether a ballot exceeds what the commands ask for. */
    boolean allows(KeyBallot ballot) {
        return commands.stream().allMatch(pending -> pending.ballotFloor.orElse(0) < ballot.number());
    }

    /** Makes the next ballot of this epoch exceed what the commands ask for. */
    void raise(long epoch) {
        for (Pending pending : commands) {
            if (pending.ballotFloor.isPresent()) {
                ballots.sawIn(epoch, pending.ballotFloor.getAsLong());
            }
        }
    }

    /** Those that no earlier round has proposed. */
    List<Pending> unproposed() {
        List<Pending> all = new ArrayList<>(commands);
        all.addAll(updates);
        all.removeIf(Pending::isProposed);
        return all;
    }

    /** The number of versions that it needs below its ballot. */
    int lowerVersions() {
        return Math.max(0, updates.size() - 1);
    }

    /** The longest earlier call of any of its functions. */
    long callMillis() {
        return updates.stream().mapToLong(PendingFunction::callMillis).max().orElse(0);
    }

    /** Chains the updates whose results fit, and returns the first that has none. */
    Optional<Call> chain(KeyValue stored, KeyBallot ballot) {
        included.clear();
        writers.clear();
        result = stored;
        // A key at version 1 may have been purged, and then only the ballot is known to exceed its earlier versions.
        long mostWriters = stored.version() == 1 ? 1 : Math.max(1, ballot.number() - stored.version());
        for (PendingFunction update : updates) {
            if (update.isEnded() || writers.size() == mostWriters) {
                continue;
            }
            Optional<byte[]> value = update.command.visible(result.value());
            KeyFunction.Input input = new KeyFunction.Input(
                    value, value.isPresent() ? result.expiryMillis() : 0, writers.isEmpty() ? stored.version() : 0);
            Optional<KeyFunction.Result> own =
                    update.lookUp(stored, ballots.proposer()) ? Optional.empty() : update.resultFor(stored, input);
            if (own.isEmpty() && !update.isProposed()) {
                return Optional.of(new Call(update, input));
            }
            included.add(update);
            if (own.filter(KeyFunction.Result::writes).isPresent()) {
                writers.add(update);
                result = update.changed(result, own.get().value());
            }
        }
        return Optional.empty();
    }

    /** Returns the key after the batch. If the batch writes, a proposal of the result must follow. */
    KeyValue applyTo(KeyValue stored, KeyBallot ballot) {
        chain(stored, ballot);
        KeyValue value = writers.isEmpty() ? stored : applyUpdates(stored, ballot.number());
        int writes = writers.isEmpty() ? 0 : 1;
        for (PendingCommand pending : commands) {
            if (pending.command.writes() && writes == Proposer.WRITES_PER_ROUND) {
                break;
            }
            if (!pending.isEnded()) {
                KeyValue next = pending.applyTo(value, ballot.number() + writes, keyspace);
                writes += next == value ? 0 : 1;
                value = next;
                included.add(pending);
            }
        }
        proposed = value;
        return value;
    }

    private KeyValue applyUpdates(KeyValue stored, long lastVersion) {
        PendingFunction last = writers.get(writers.size() - 1);
        long timestamp = ballots.stamp(last.node.clock());
        long version = lastVersion - writers.size();
        for (PendingFunction writer : writers) {
            writer.propose(timestamp, ++version);
        }
        return last.written(
                stored, result, new RecentWrites.Write(ballots.proposer(), timestamp, false, lastVersion), keyspace);
    }

    /** The value that {@link #applyTo} returned is decided. */
    void decided(Receipt receipt) {
        included.forEach(pending -> pending.decided(proposed, receipt));
    }
}
