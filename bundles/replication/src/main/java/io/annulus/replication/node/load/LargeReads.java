package io.annulus.replication.node.load;

import java.util.Optional;

/** Has the reads of one client wait until the queues have room for their answers. Owned by the event loop. */
public final class LargeReads {
    /** The size of a page of an iteration, unless its first record is larger. */
    public static final int PAGE_BYTES = 1 << 20;

    private static final int SMALL_BYTES = 2 << 10;
    private static final int WEIGHT = 16;

    private final Admission admission;
    private final Window window;
    private final Window pages;

    /** Negative before the first answer. */
    private long meanBytes = -1;

    public LargeReads(Admission admission) {
        this.admission = admission;
        this.window = Window.of(() -> (int) (1 + admission.windowBytes() / (1 + expectedBytes())));
        this.pages = Window.of(() -> (int) (1 + admission.windowBytes() / PAGE_BYTES));
    }

    public void answered(long bytes) {
        meanBytes = meanBytes < 0 ? bytes : meanBytes + (bytes - meanBytes) / WEIGHT;
    }

    /** Empty while answers are small. */
    public Optional<Window> window() {
        return expectedBytes() > SMALL_BYTES ? Optional.of(window) : Optional.empty();
    }

    public Window pages() {
        return pages;
    }

    private long expectedBytes() {
        return meanBytes < 0 ? admission.answerBytes() : meanBytes;
    }
}
