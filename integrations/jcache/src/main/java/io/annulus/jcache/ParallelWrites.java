package io.annulus.jcache;

import io.annulus.api.AnnulusException;
import io.annulus.api.OverloadedException;
import io.annulus.internal.task.Blocking;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import javax.cache.CacheException;

/**
 * Keeps a window of one caller's writes in flight. The caller repeats those that were not applied, one at a time. Used once, by one thread.
 *
 * @param <R> the result of a write
 */
final class ParallelWrites<R> {

    private static final int MOST_WRITES = 128;
    private static final int MOST_BYTES = 2 << 20;

    /** Ends a write that has not been applied. */
    static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1;

        Declined() {
            super(null, null, false, false);
        }
    }

    private record Running<R>(CompletionStage<R> stage, int bytes) {}

    private final Predicate<R> isApplied;
    private final Deque<Running<R>> window = new ArrayDeque<>();
    private final List<Boolean> applied = new ArrayList<>();
    private Optional<CacheException> failure = Optional.empty();
    private long bytes;

    ParallelWrites(Predicate<R> isApplied) {
        this.isApplied = isApplied;
    }

    /**
     * Returns which writes were applied. One that the node had no room for beside the others was not.
     *
     * @throws CacheException for the first other failure, once the writes in flight have ended; no further ones begin
     */
    <T> List<Boolean> run(List<T> writes, ToIntFunction<T> size, Function<T, CompletionStage<R>> start) {
        try {
            for (int next = 0; next < writes.size() && failure.isEmpty(); ) {
                int more = size.applyAsInt(writes.get(next));
                if (window.isEmpty() || window.size() < MOST_WRITES && bytes + more <= MOST_BYTES) {
                    window.add(new Running<>(start.apply(writes.get(next++)), more));
                    bytes += more;
                } else {
                    awaitOldest(true);
                }
            }
        } finally {
            while (!window.isEmpty()) {
                awaitOldest(writes.size() > 1);
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return applied;
    }

    private void awaitOldest(boolean hasOthers) {
        Running<R> oldest = window.remove();
        bytes -= oldest.bytes();
        try {
            applied.add(isApplied.test(Blocking.await(oldest.stage())));
        } catch (Declined e) {
            applied.add(false);
        } catch (AnnulusException e) {
            applied.add(false);
            if (!(hasOthers && e instanceof OverloadedException)) {
                failure = failure.or(() -> Optional.of(new CacheException(e.getMessage(), e)));
            }
        }
    }
}
