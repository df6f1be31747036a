package io.annulus.replication.keys;

import io.annulus.api.Merge;
import io.annulus.api.runtime.EventLoop;
import io.annulus.replication.cas.KeyFunction;
import io.annulus.replication.client.Access;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs the function of a linearizable update on its consumer's callback threads. Owned by the event loop until the update has ended. */
final class UpdateFunction implements KeyFunction {
    private final Merge merge;
    private final Consumer<byte[]> checkSize;
    private final Access access;
    private final EventLoop loop;
    private final Future<?> update;

    private Result last = Result.FAILED;
    private Throwable failure;

    /** Set by the event loop, read by the callback thread. */
    private volatile boolean isReleased;

    /** @param update once it is done, the function is not called any more */
    UpdateFunction(Merge merge, Consumer<byte[]> checkSize, Access access, EventLoop loop, Future<?> update) {
        this.merge = merge;
        this.checkSize = checkSize;
        this.access = access;
        this.loop = loop;
        this.update = update;
    }

    @Override
    public void call(Optional<byte[]> current, Consumer<Result> returned) {
        access.callbacks().execute(() -> {
            Result result = isReleased || update.isDone() ? Result.FAILED : apply(current);
            loop.execute(() -> {
                if (!isReleased) {
                    access.resize(result.bytes() - last.bytes());
                    last = result;
                }
                returned.accept(result);
            });
        });
    }

    /** The function may modify the array that it receives, and reuse the one that it returns. */
    private Result apply(Optional<byte[]> current) {
        try {
            Optional<byte[]> value = Objects.requireNonNull(
                    merge.apply(current.map(byte[]::clone).stream().toList()), "The update function returned null.");
            value.ifPresent(checkSize);
            return new Result(true, value.map(byte[]::clone));
        } catch (Throwable e) {
            // As in CompletableFuture, anything that a consumer's function throws belongs to its stage.
            failure = e;
            return Result.FAILED;
        }
    }

    @Override
    public void release() {
        isReleased = true;
        access.resize(-last.bytes());
    }

    int bytes() {
        return last.bytes();
    }

    /**
     * What the last call returned.
     *
     * @throws CompletionException with what it threw
     */
    Optional<byte[]> value() {
        if (!last.writes()) {
            throw failure instanceof CompletionException wrapped && wrapped.getCause() != null
                    ? wrapped
                    : new CompletionException(failure);
        }
        return last.value();
    }
}
