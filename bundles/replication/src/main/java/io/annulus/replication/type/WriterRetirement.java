package io.annulus.replication.type;

import io.annulus.api.ring.Token;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes the writers of past incarnations from a CRDT's state in two steps, each of which leaves a state that joins correctly with
 * any state from the step before. Pure.
 *
 * <ol>
 *   <li>Each writer gets a <em>twin</em> with the negated increments, and the sum goes to one lasting writer.
 *   <li>When no state without the twins exists any more, each writer that has not written since is removed with its twin. A state
 *       that brings back one brings back both, and together they count nothing.
 * </ol>
 *
 * <p>Only ids from {@link #newId} are retired. An application's writer stays, because its increments may be repeated at any time.
 */
public final class WriterRetirement {
    /** The low bits of a node's writer id are a hash of its other bits and the key. */
    private static final long CHECK_MASK = (1 << 14) - 1;

    private static final long TWIN = 0xa0761d6478bd642fL;

    /** The writer that holds the sum of the retired ones. */
    private static final long SUM = 0x7265746972656421L;

    /** The writer that holds the part of that sum which was already reset. */
    private static final long RESET_SUM = SUM + 1;

    private WriterRetirement() {}

    /** A writer id for a node, made from a random number. */
    static long newId(long random, Token key) {
        long high = random & ~CHECK_MASK;
        return high
                | Token.of(ByteBuffer.allocate(2 * Long.BYTES)
                                        .putLong(high)
                                        .putLong(key.low())
                                        .array())
                                .low()
                        & CHECK_MASK;
    }

    /** Whether a value is a CRDT with more than so many writers that could be retired from one of its counts or from its context. */
    public static boolean hasMoreThan(int writers, Token key, byte[] value) {
        return StateCodec.mayHaveMoreWritersThan(writers, value)
                && decoded(value)
                        .filter(state -> idleOrigins(key, state).size() > writers
                                || state.counts.values().stream()
                                        .anyMatch(count -> nodeWriters(key, count.counted.writers.keySet())
                                                        .size()
                                                > writers))
                        .isPresent();
    }

    /** The first step; empty if it changes nothing. */
    public static Optional<byte[]> folded(Token key, byte[] value) {
        if (!hasMoreThan(1, key, value)) {
            return Optional.empty();
        }
        return changed(value, state -> {
            state.counts.values().forEach(count -> fold(key, count));
            DotContext seen = state.fields.seen;
            idleOrigins(key, state).forEach(origin -> seen.mirror(origin, origin ^ TWIN));
        });
    }

    /** The second step; empty if it changes nothing. */
    public static Optional<byte[]> withoutFolded(Token key, byte[] value) {
        return changed(value, state -> {
            state.counts.values().forEach(count -> removeFolded(key, count));
            state.counts.values().removeIf(count -> count.counted.writers.isEmpty() && count.reset.writers.isEmpty());
            DotContext seen = state.fields.seen;
            for (long origin : idleOrigins(key, state)) {
                if (seen.holdsTheSameOf(origin, origin ^ TWIN)) {
                    seen.remove(origin);
                    seen.remove(origin ^ TWIN);
                }
            }
        });
    }

    private static void fold(Token key, Count count) {
        List<Long> writers = nodeWriters(key, count.counted.writers.keySet());
        if (writers.isEmpty()) {
            return;
        }
        boolean wasLive = count.isLive();
        long counted = count.counted.sum();
        long reset = count.reset.sum();
        for (long writer : writers) {
            // A concurrent reset takes all old increments, so the new ones must add up to 0 both among the reset ones
            // and among the others.
            if (count.reset.holdsTheSameOf(writer ^ TWIN, count.counted, writer ^ TWIN)) {
                count.reset.mirror(writer, writer ^ TWIN);
            }
            count.counted.mirror(writer, writer ^ TWIN);
        }
        long resetSum = reset - count.reset.sum();
        if (resetSum != 0) {
            long number = count.counted.last(RESET_SUM) + 1;
            count.counted.add(RESET_SUM, number, resetSum);
            count.reset.add(RESET_SUM, number, resetSum);
        }
        if (wasLive) {
            // Also a sum of 0, which keeps the field in its map once the writers have gone.
            count.counted.add(SUM, count.counted.last(SUM) + 1, counted - count.counted.sum());
        }
    }

    private static void removeFolded(Token key, Count count) {
        for (long writer : nodeWriters(key, count.counted.writers.keySet())) {
            if (count.counted.holdsTheSameOf(writer, count.counted, writer ^ TWIN)
                    && count.reset.holdsTheSameOf(writer, count.reset, writer ^ TWIN)) {
                for (Tallies tallies : List.of(count.counted, count.reset)) {
                    tallies.writers.remove(writer);
                    tallies.writers.remove(writer ^ TWIN);
                }
            }
        }
    }

    /** The nodes' writers in the context of which no value is left. */
    private static List<Long> idleOrigins(Token key, TypedState state) {
        Set<Long> origins = state.fields.seen.origins();
        state.fields.fields.values().forEach(values -> values.keySet().forEach(dot -> origins.remove(dot.origin())));
        return nodeWriters(key, origins);
    }

    /** A twin that passes for a node's writer by chance would be folded back into its original, so both stay. */
    private static List<Long> nodeWriters(Token key, Set<Long> writers) {
        return writers.stream()
                .filter(id -> newId(id, key) == id && newId(id ^ TWIN, key) != (id ^ TWIN))
                .toList();
    }

    private static Optional<byte[]> changed(byte[] value, Consumer<TypedState> change) {
        return decoded(value)
                .map(state -> {
                    change.accept(state);
                    return StateCodec.encode(state);
                })
                .filter(encoded -> !Arrays.equals(encoded, value));
    }

    private static Optional<TypedState> decoded(byte[] value) {
        try {
            return Optional.of(StateCodec.decode(value));
        } catch (IllegalArgumentException notACrdt) {
            return Optional.empty();
        }
    }
}
