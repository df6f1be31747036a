package io.annulus.transport.aeron;

import io.annulus.transport.frame.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Passes the messages of one traffic class from the network thread to the event loop, in batches and in order. Called by the network thread. */
final class Arrivals {

    /** Nothing more is read while the event loop has this much to handle. */
    static final int MOST_BYTES = 1 << 20;

    /** Each message counts as at least this, which limits their number. */
    private static final int LEAST_BYTES = 2 << 10;

    private final Executor loop;
    private final Consumer<Frame> handler;
    private final Runnable resume;

    /** Raised by the network thread, and lowered by the event loop. */
    private final AtomicLong waitingBytes = new AtomicLong();

    private List<Frame> batch = new ArrayList<>();
    private long batchBytes;

    /** @param resume wakes the network thread, which may have found no room */
    Arrivals(Executor loop, Consumer<Frame> handler, Runnable resume) {
        this.loop = loop;
        this.handler = handler;
        this.resume = resume;
    }

    boolean hasRoom() {
        return waitingBytes.get() < MOST_BYTES;
    }

    void add(Frame frame, int bytes) {
        batch.add(frame);
        batchBytes += Math.max(bytes, LEAST_BYTES);
    }

    void flush() {
        if (!batch.isEmpty()) {
            List<Frame> frames = batch;
            long bytes = batchBytes;
            batch = new ArrayList<>();
            batchBytes = 0;
            waitingBytes.addAndGet(bytes);
            loop.execute(() -> deliver(frames, bytes));
        }
    }

    /** Event loop. */
    private void deliver(List<Frame> frames, long bytes) {
        try {
            frames.forEach(handler);
        } finally {
            if (waitingBytes.getAndAdd(-bytes) >= MOST_BYTES) {
                resume.run();
            }
        }
    }
}
