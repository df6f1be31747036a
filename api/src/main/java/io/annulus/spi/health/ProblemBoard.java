package io.annulus.spi.health;

import io.annulus.api.admin.Problem;
import io.annulus.api.runtime.Cancellable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The problems of one node. Each part adds a source when it starts and cancels it when it stops; status, doctor, health checks,
 * metrics and events all show what the sources report. Any thread.
 */
public final class ProblemBoard {

    private final List<Supplier<List<Problem>>> sources = new CopyOnWriteArrayList<>();

    /**
     * Adds a source until it is cancelled.
     *
     * @param source called on any thread, and must not block: state of the event loop reaches it as a volatile snapshot
     */
    public Cancellable add(Supplier<List<Problem>> source) {
        sources.add(source);
        return () -> sources.remove(source);
    }

    /** What the sources report now. */
    public List<Problem> current() {
        return sources.stream()
                .flatMap(source -> source.get().stream())
                .distinct()
                .toList();
    }
}
