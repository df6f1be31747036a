package io.annulus.crdt;

import io.annulus.api.Context;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The changes of one key at this node, and what they go on from. Owned by the event loop. */
final class KeyQueue {

    /**
     * What the last write left, when nothing else was there: the next one need not read.
     *
     * @param state what was written
     * @param context replaces that
     * @param size its siblings, which together are at least as large as the state
     */
    record Latest(TypedState state, Context context, DeltaBudget size) {}

    /** @param rivals the number of concurrent writes that were too many */
    record Collision(int rivals, long beginNanos, long endNanos) {}

    private static final int MOST_AT_ONCE = 1024;

    final byte[] key;
    final Deque<WaitingChange> waiting = new ArrayDeque<>();
    Writer writer;
    /** What was written with an outcome that is not known; the next write has it too, so that no name is left out. */
    Optional<byte[]> inDoubt = Optional.empty();

    /** When the oldest part of that was written. */
    long doubtNanos;

    Optional<Latest> latest = Optional.empty();
    boolean isBusy;

    /** The last batch, if it met too many concurrent writes. */
    Optional<Collision> collision = Optional.empty();

    /** Whether the {@link WriterStore} has an entry for the key. */
    boolean isStored;

    /** Whether it is being written there, and has not changed since. */
    boolean isLeaving;

    /** For how many keys it counts among those in memory; 0 until it first rests, and while it is leaving. */
    int weight;

    KeyQueue(byte[] key, Writer writer) {
        this.key = key;
        this.writer = writer;
    }

    /** The next changes that can be written at once. */
    List<WaitingChange> next() {
        List<WaitingChange> batch = new ArrayList<>();
        while (!waiting.isEmpty()
                && batch.size() < MOST_AT_ONCE
                && (batch.isEmpty() || waiting.peek().goesWith(batch.get(0)))) {
            batch.add(waiting.poll());
        }
        return batch;
    }
}
