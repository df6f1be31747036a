package io.annulus.support.scan;

import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Entry;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Walks local ranges of type {@code R} page by page, each page in a turn of a {@link Pacer}. The job reads and handles a page, and then calls
 * {@link #advance} or {@link #repeat}; if it calls neither, the scan stops there. Owned by the event loop.
 */
public final class PacedScan<R> {
    private final Pacer pacer;
    private final BiConsumer<R, Optional<Entry>> page;
    private final Runnable ended;
    private final Deque<R> ranges = new ArrayDeque<>();

    private Optional<Entry> after = Optional.empty();
    private long beganNanos;
    private Cancellable timer = () -> {};
    private boolean isCancelled;

    /**
     * @param page takes the range, and the record after which the page begins; empty for the first page of the range
     * @param ended runs after the last range
     */
    public PacedScan(Pacer pacer, BiConsumer<R, Optional<Entry>> page, Runnable ended) {
        this.pacer = pacer;
        this.page = page;
        this.ended = ended;
    }

    /** Begins in a later turn of the loop. */
    public void start(Collection<R> all) {
        ranges.addAll(all);
        repeat(Pacer.Rest.NONE);
    }

    /** @param last the last record of the page, or empty if the page has ended its range */
    public void advance(Optional<Entry> last, Pacer.Rest rest) {
        after = last;
        if (last.isEmpty()) {
            ranges.remove();
        }
        repeat(rest);
    }

    /** Ends the current range, and leaves out those before the next one that passes a test. */
    public void skipTo(Predicate<R> isNext) {
        do {
            ranges.remove();
        } while (!ranges.isEmpty() && !isNext.test(ranges.element()));
        after = Optional.empty();
        repeat(Pacer.Rest.NONE);
    }

    /** Tries the same page again, or the end if no range is left. */
    public void repeat(Pacer.Rest rest) {
        if (!isCancelled) {
            timer = pacer.rest(beganNanos, rest, this::next);
        }
    }

    /** A completion for a step of a page. It does nothing once the scan is cancelled. */
    public <T> Completion<T> then(Consumer<T> next, Consumer<Throwable> failed) {
        return Completion.of(
                result -> unlessCancelled(() -> next.accept(result)),
                cause -> unlessCancelled(() -> failed.accept(cause)));
    }

    public void cancel() {
        isCancelled = true;
        timer.cancel();
    }

    public boolean isCancelled() {
        return isCancelled;
    }

    private void next() {
        if (ranges.isEmpty()) {
            ended.run();
            return;
        }
        pacer.await(() -> unlessCancelled(() -> {
            beganNanos = pacer.now();
            page.accept(ranges.element(), after);
        }));
    }

    private void unlessCancelled(Runnable task) {
        if (!isCancelled) {
            task.run();
        }
    }
}
