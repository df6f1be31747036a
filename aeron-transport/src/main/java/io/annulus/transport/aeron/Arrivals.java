package io.annulus.transport.aeron;

import io.annulus.transport.frame.Frame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Passes the messages of one traffic class from the network thread to the event loop, in batches and in order. */
final class Arrivals {

    /** Nothing more is read while the event loop has this much to handle. */
    static final int MOST_BYTES = 1 << 20;

    /** Each message counts as at least this, which limits their number. */
    private static final int LEAST_BYTES = 2 << 10;

    private record Batch(List<Frame> frames, long bytes) {}

    private final int turnMessages;
    private final Runnable resume;
    private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();

    /** Raised by the network thread, and lowered by the event loop. */
    private final AtomicLong waitingBytes = new AtomicLong();

    // Owned by the network thread.
    private List<Frame> frames = new ArrayList<>();
    private long framesBytes;

    /** The rest of the batch that is being delivered. Owned by the event loop. */
    private Iterator<Frame> rest = Collections.emptyIterator();

    /**
     * @param turnMessages how many a turn of the event loop takes at most
     * @param resume wakes the network thread, which may have found no room
     */
    Arrivals(int turnMessages, Runnable resume) {
        this.turnMessages = turnMessages;
        this.resume = resume;
    }

    /** Network thread. */
    boolean hasRoom() {
        return waitingBytes.get() < MOST_BYTES;
    }

    /** Network thread. */
    void add(Frame frame, int bytes) {
        frames.add(frame);
        framesBytes += Math.max(bytes, LEAST_BYTES);
    }

    /** Hands over the added messages, and returns whether there were any. Network thread. */
    boolean flush() {
        if (frames.isEmpty()) {
            return false;
        }
        waitingBytes.addAndGet(framesBytes);
        batches.add(new Batch(frames, framesBytes));
        frames = new ArrayList<>();
        framesBytes = 0;
        return true;
    }

    /** Event loop. */
    boolean isEmpty() {
        return !rest.hasNext() && batches.isEmpty();
    }

    /** Delivers the messages of one turn, and returns their number. Event loop. */
    int deliver(Consumer<Frame> handler) {
        int delivered = 0;
        for (; delivered < turnMessages && !isEmpty(); delivered++) {
            if (!rest.hasNext()) {
                Batch batch = batches.remove();
                rest = batch.frames().iterator();
                if (waitingBytes.getAndAdd(-batch.bytes()) >= MOST_BYTES) {
                    resume.run();
                }
            }
            handler.accept(rest.next());
        }
        return delivered;
    }
}
