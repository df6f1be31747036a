package io.annulus.maps;

import io.annulus.api.map.AsyncMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * One attempt to apply a function to a key. The store takes a function that throws for a read, so a step that changes nothing writes nothing.
 * The store calls the function on its threads, one call at a time, and only the last call counts.
 *
 * @param <T> the result for the caller
 */
final class Update<T> {

    /**
     * What a function has decided.
     *
     * @param next the new value, or empty to remove the key
     */
    record Step<T>(boolean writes, Optional<byte[]> next, Optional<T> result) {
        static <T> Step<T> writing(Optional<byte[]> next, Optional<T> result) {
            return new Step<>(true, next, result);
        }

        static <T> Step<T> keeping(Optional<T> result) {
            return new Step<>(false, Optional.empty(), result);
        }
    }

    /** How an update has ended. A failure of the function is no failure of the stage, because it must not be taken for one of the store. */
    record End<T>(Optional<T> result, Optional<RuntimeException> failure) {
        Optional<T> orElseThrow() {
            if (failure.isPresent()) {
                throw failure.get();
            }
            return result;
        }
    }

    private static final class NothingToWrite extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NothingToWrite() {
            super("The update changes nothing.", null, false, false);
        }
    }

    private final Function<Optional<byte[]>, Step<T>> function;

    /** Written by a callback thread, read by the thread that completes the update. */
    private volatile End<T> last;

    Update(Function<Optional<byte[]>, Step<T>> function) {
        this.function = function;
    }

    CompletionStage<End<T>> run(AsyncMap<byte[], byte[]> map, byte[] key) {
        return map.compute(key, this::apply)
                .thenApply(outcome -> last)
                .exceptionallyCompose(failure -> Retries.causeOf(failure) instanceof NothingToWrite
                        ? CompletableFuture.completedFuture(last)
                        : CompletableFuture.failedFuture(failure));
    }

    /** The end that the last call has led to, if its write was applied. */
    End<T> applied() {
        return last;
    }

    private Optional<byte[]> apply(Optional<byte[]> current) {
        Step<T> step;
        try {
            step = function.apply(current);
        } catch (RuntimeException e) {
            last = new End<>(Optional.empty(), Optional.of(e));
            throw new NothingToWrite();
        }
        last = new End<>(step.result(), Optional.empty());
        if (!step.writes()) {
            throw new NothingToWrite();
        }
        return step.next();
    }
}
