package io.annulus.replication.update;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.Context;
import io.annulus.api.Expiry;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.replication.context.Contention;
import io.annulus.support.loop.MachineState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * One read and one write for one or more updates of a key. A callback thread applies the functions in order, each to
 * the result of the previous one, and writes the last result.
 *
 * <p>One thread runs a round at a time, but any thread may {@link #split} it. The round's monitor guards the state and
 * the lists, and is never held while a consumer's code runs.
 */
final class UpdateRound {

    private enum State implements MachineState<State> {
        /** No function has been called. */
        READING,
        /** A callback thread applies the functions. */
        APPLYING,
        /** The updates in {@link #applied} are fixed and share the outcome of the write. */
        WRITING;

        @Override
        public boolean mayBecome(State next) {
            return this != WRITING && next != READING;
        }
    }

    private final UpdateStore keyspace;
    private final Updates updates;
    private final UpdateRequest request;
    private final boolean isShared;
    private final long beginNanos;
    private final Deque<PendingUpdate> unapplied;

    /** The updates whose results the write contains, in order. */
    private final List<PendingUpdate> applied = new ArrayList<>();

    /** Updates whose try was discarded. */
    private final List<PendingUpdate> discarded = new ArrayList<>();

    private State state = State.READING;
    private Context readContext;

    /** The expiry of the value to write; empty if its TTL applies. */
    private Optional<Expiry> expiry;

    /** Set by the thread that starts the round, read by the thread that completes the read. */
    private volatile boolean isStarted;

    UpdateRound(UpdateStore keyspace, Updates updates, UpdateRequest request, List<PendingUpdate> members) {
        this.keyspace = keyspace;
        this.updates = updates;
        this.request = request;
        this.expiry = request.expiry();
        this.beginNanos = updates.now();
        this.isShared = members.size() > 1;
        this.unapplied = new ArrayDeque<>(members);
    }

    UpdateRequest request() {
        return request;
    }

    synchronized boolean isApplying() {
        return state == State.APPLYING;
    }

    long elapsedNanos() {
        return updates.now() - beginNanos;
    }

    /** Sends the read. All members were called before, so it sees every write that their own reads would have seen. */
    void start() {
        CompletionStage<ReadResult> read;
        try {
            read = request.keepsExpiry() ? readWithExpiry() : keyspace.get(request.key(), request.read());
        } catch (RuntimeException e) {
            // For example, the ring has lowered N below the requested R after the update was validated.
            onReadFailed(e);
            return;
        }
        read.whenComplete((seen, failure) -> {
            if (failure != null) {
                onReadFailed(failure);
            } else if (isStarted) {
                onRead(seen);
            } else {
                // This may be the caller's thread, on which no function runs.
                updates.execute(() -> onRead(seen));
            }
        });
        isStarted = true;
    }

    private CompletionStage<ReadResult> readWithExpiry() {
        return keyspace.getTimed(request.key(), request.read()).thenApply(timed -> {
            expiry = Optional.of(timed.expiry().map(Expiry::at).orElse(Expiry.never()));
            return timed.result();
        });
    }

    /**
     * Removes and returns the updates that a blocked function could delay. The round keeps the update whose function is
     * running or will run first, and the updates that are being written.
     */
    synchronized List<PendingUpdate> split() {
        PendingUpdate first = state == State.READING ? unapplied.poll() : null;
        List<PendingUpdate> removed = new ArrayList<>();
        if (state == State.APPLYING) {
            removed.addAll(applied);
            applied.clear();
        }
        removed.addAll(takeUnfinished());
        if (first != null) {
            unapplied.add(first);
        }
        return removed;
    }

    private synchronized List<PendingUpdate> takeUnfinished() {
        List<PendingUpdate> unfinished = new ArrayList<>(discarded);
        unfinished.addAll(unapplied);
        discarded.clear();
        unapplied.clear();
        return unfinished;
    }

    private void onReadFailed(Throwable cause) {
        List<PendingUpdate> failed = takeUnfinished();
        updates.ended(this, List.of());
        failed.forEach(update -> update.fail(cause, executorOf(update, failed)));
    }

    private void onRead(ReadResult seen) {
        readContext = seen.context();
        List<byte[]> values = seen.values();
        for (Turn turn = nextTurn(); turn != null; turn = nextTurn()) {
            if (values.isEmpty() && request.keepsExpiry()) {
                // The key has no value, or an earlier update of this round has deleted it.
                expiry = Optional.empty();
            }
            values = apply(turn, values);
        }
        if (applied.isEmpty()) {
            updates.ended(this, takeUnfinished());
        } else {
            write(values);
        }
    }

    /** An update and the number of results that its input is built on. At 0, the input is the stored values. */
    private record Turn(PendingUpdate update, int predecessors) {}

    /**
     * Returns null once the write is due. The first write of a key contains only one update, because the others would
     * have no context to return.
     */
    private synchronized Turn nextTurn() {
        boolean isDue = unapplied.isEmpty() || readContext.isNone() && !applied.isEmpty();
        state = state.to(isDue ? State.WRITING : State.APPLYING);
        return isDue ? null : new Turn(unapplied.poll(), applied.size());
    }

    /** Returns the input of the next function. A function's failure is final only if its input was stored. */
    private List<byte[]> apply(Turn turn, List<byte[]> values) {
        List<byte[]> result;
        try {
            result = copyIfShared(
                    turn.update().apply(copyIfShared(values)).map(List::of).orElse(List.of()));
            result.forEach(value -> updates.checks().checkSize(value, request.write()));
        } catch (Throwable e) {
            // As in CompletableFuture, anything that a consumer's function throws belongs to its stage.
            if (turn.predecessors() == 0) {
                turn.update().fail(e, updates);
            } else {
                discard(turn);
            }
            return values;
        }
        accept(turn);
        return result;
    }

    /** A split during the function's call has removed its predecessors, so the result must not be written. */
    private synchronized void accept(Turn turn) {
        (applied.size() == turn.predecessors() ? applied : discarded).add(turn.update());
    }

    private synchronized void discard(Turn turn) {
        discarded.add(turn.update());
    }

    /** A function may modify the arrays that it receives, and reuse the one that another function returned. */
    private List<byte[]> copyIfShared(List<byte[]> values) {
        return isShared ? values.stream().map(byte[]::clone).toList() : values;
    }

    private void write(List<byte[]> values) {
        WriteOptions replacing = request.write().withContext(readContext);
        CompletionStage<WriteResult> write;
        try {
            write = values.isEmpty()
                    ? keyspace.deleteSeen(request.key(), replacing.withTtlMillis(0))
                    : put(values.get(0), replacing);
        } catch (RuntimeException e) {
            // For example, the ring has lowered N below the requested W after the update was validated.
            onWriteFailed(e);
            return;
        }
        write.whenComplete((result, failure) -> {
            if (failure == null) {
                onWritten(result);
            } else if (Contention.isRefusal(failure)) {
                onCrowdedOut(failure);
            } else {
                onWriteFailed(failure);
            }
        });
    }

    private CompletionStage<WriteResult> put(byte[] value, WriteOptions options) {
        return expiry.isPresent()
                ? keyspace.with(expiry.get()).put(request.key(), value, options.withTtlMillis(0))
                : keyspace.put(request.key(), value, options);
    }

    /**
     * Only the last update gets the context of the write, because a put with it replaces results that the earlier callers
     * have not seen. They get the context of the read.
     */
    private void onWritten(WriteResult result) {
        List<PendingUpdate> unfinished = new ArrayList<>();
        List<PendingUpdate> finished = new ArrayList<>();
        for (PendingUpdate update : applied) {
            (update.repeatsAfter(result) ? unfinished : finished).add(update);
        }
        unfinished.addAll(takeUnfinished());
        if (result.siblings() > 1) {
            updates.collided(this, unfinished, result.siblings() - 1);
        } else {
            updates.ended(this, unfinished);
        }
        finished.forEach(update -> update.succeed(resultOf(update, result), executorOf(update, finished)));
    }

    private WriteResult resultOf(PendingUpdate update, WriteResult result) {
        return isLast(update, applied)
                ? result
                : new WriteResult(result.dot(), result.siblings(), readContext, result.discarded(), result.receipt());
    }

    /** The next read sees the siblings that have filled the key, so its write replaces them. */
    private void onCrowdedOut(Throwable refusal) {
        List<PendingUpdate> unfinished = new ArrayList<>();
        List<PendingUpdate> late = new ArrayList<>();
        long now = updates.now();
        applied.forEach(update -> (update.repeatsAfterRefusal(now) ? unfinished : late).add(update));
        unfinished.addAll(takeUnfinished());
        updates.collided(this, unfinished, updates.maxSiblings());
        late.forEach(update -> update.fail(refusal, executorOf(update, late)));
    }

    /** The value of one update can cause a refusal, so after a refused combined write each update tries its own. */
    private void onWriteFailed(Throwable cause) {
        updates.ended(this, takeUnfinished());
        if (applied.size() > 1 && cause instanceof AnnulusException known && known.effect() == Effect.NOT_APPLIED) {
            updates.runSeparately(request, applied);
            return;
        }
        for (PendingUpdate update : applied) {
            update.fail(cause, executorOf(update, applied));
        }
    }

    /** Only the last caller's callbacks run on this thread, when no other caller depends on it any more. */
    private Executor executorOf(PendingUpdate update, List<PendingUpdate> all) {
        return isLast(update, all) ? Runnable::run : updates;
    }

    private static boolean isLast(PendingUpdate update, List<PendingUpdate> all) {
        return update == all.get(all.size() - 1);
    }
}
