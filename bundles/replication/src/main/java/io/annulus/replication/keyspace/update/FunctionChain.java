package io.annulus.replication.keyspace.update;

import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.replication.keyspace.operation.Caller;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Applies the functions of a round on a callback thread, each to the result of the previous one. The event loop may {@link #cut} it. This object's
 * monitor guards what both use, and is never held while a consumer's code runs.
 */
final class FunctionChain implements Runnable {

    /** After this time the remaining functions are left to the next round, so that the earlier ones are written. */
    private static final long MOST_NANOS = 25_000_000L;

    /**
     * What the functions have made.
     *
     * @param applied the updates whose results the value contains, in order
     * @param rest the updates that must be applied again, or were not called
     * @param value empty to delete the key
     * @param wasAbsent whether the key had no value at some point, so that it has no expiry to keep
     */
    record Result(List<PendingUpdate> applied, List<PendingUpdate> rest, Optional<byte[]> value, boolean wasAbsent) {}

    private final Caller caller;
    private final ReadResult read;
    private final Consumer<Result> receiver;
    private final Deque<PendingUpdate> unapplied;
    private final List<PendingUpdate> applied = new ArrayList<>();
    private Optional<PendingUpdate> running = Optional.empty();

    /** @param receiver is called on the event loop */
    FunctionChain(Caller caller, ReadResult read, List<PendingUpdate> members, Consumer<Result> receiver) {
        this.caller = caller;
        this.read = read;
        this.unapplied = new ArrayDeque<>(members);
        this.receiver = receiver;
    }

    @Override
    public void run() {
        long startNanos = caller.node().now();
        List<byte[]> values = valuesOrFail();
        boolean wasAbsent = values.isEmpty();
        int predecessors = 0;
        for (Optional<PendingUpdate> next = begin();
                next.isPresent();
                next = caller.node().now() - startNanos < MOST_NANOS ? begin() : Optional.empty()) {
            PendingUpdate update = next.get();
            try {
                // A function may modify the arrays that it receives, and reuse the one that it returns.
                values = update.apply(values.stream().map(byte[]::clone).toList())
                        .map(value -> List.of(value.clone()))
                        .orElse(List.of());
            } catch (Throwable e) {
                // As in CompletableFuture, anything that a consumer's function throws belongs to its stage. It is final
                // only if its input is stored.
                if (predecessors > 0) {
                    putBack(update);
                    break;
                }
                failed(update, e);
                continue;
            }
            wasAbsent |= values.isEmpty();
            if (!accept(update, predecessors++)) {
                break;
            }
        }
        Optional<byte[]> value = values.stream().findFirst();
        boolean hasNoExpiry = wasAbsent;
        caller.node().loop().execute(() -> receiver.accept(result(value, hasNoExpiry)));
    }

    /** The update whose function is running. */
    synchronized Optional<PendingUpdate> running() {
        return running;
    }

    /** Removes and returns all updates but the one whose function is running, which may block until they have ended. */
    synchronized List<PendingUpdate> cut() {
        List<PendingUpdate> removed = new ArrayList<>(applied);
        removed.addAll(unapplied);
        applied.clear();
        unapplied.clear();
        return removed;
    }

    /** An error of the keyspace's merge function fails all updates, so that the round ends. */
    private List<byte[]> valuesOrFail() {
        try {
            return currentValues();
        } catch (Throwable e) {
            cut().forEach(update -> failed(update, e));
            return List.of();
        }
    }

    private List<byte[]> currentValues() {
        return caller.merging().mergedForUpdate(read) instanceof ReadResult.Found found
                ? found.siblings().stream()
                        .sorted(Comparator.comparingLong(Sibling::writtenMillis))
                        .map(Sibling::value)
                        .toList()
                : List.of();
    }

    private synchronized Optional<PendingUpdate> begin() {
        running = Optional.ofNullable(unapplied.poll());
        return running;
    }

    /** A cut during the call has removed its predecessors, so its result must not be written. */
    private synchronized boolean accept(PendingUpdate update, int predecessors) {
        if (applied.size() != predecessors) {
            putBack(update);
            return false;
        }
        running = Optional.empty();
        return applied.add(update);
    }

    private synchronized void putBack(PendingUpdate update) {
        running = Optional.empty();
        unapplied.addFirst(update);
    }

    private void failed(PendingUpdate update, Throwable cause) {
        synchronized (this) {
            running = Optional.empty();
        }
        caller.node().loop().execute(() -> update.completion().onFailure(cause));
    }

    private synchronized Result result(Optional<byte[]> value, boolean wasAbsent) {
        return new Result(List.copyOf(applied), List.copyOf(unapplied), value, wasAbsent);
    }
}
