package io.annulus.transport.frame;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Objects;

/** Frames that wait for one peer in their order, bounded in number and bytes. Owned by one thread. */
public final class OutgoingQueue {

    private final ArrayDeque<Outgoing> frames = new ArrayDeque<>();
    private final int maxFrames;
    private final long maxBytes;
    private final ByteBudget shared;
    private long bytes;

    /**
     * @param maxFrames most frames
     * @param maxBytes most bytes
     * @param shared what the queues of all peers may take together
     */
    public OutgoingQueue(int maxFrames, long maxBytes, ByteBudget shared) {
        this.maxFrames = maxFrames;
        this.maxBytes = maxBytes;
        this.shared = Objects.requireNonNull(shared, "shared");
    }

    /** Whether a frame of so many bytes may be added; one that exceeds the limit by itself waits alone. */
    public boolean hasRoom(long frameBytes) {
        return frames.size() < maxFrames
                && (frames.isEmpty() || frameBytes <= maxBytes - bytes)
                && shared.hasRoom(frameBytes);
    }

    /** Adds a frame for which there is room. */
    public void add(Outgoing outgoing) {
        if (!hasRoom(outgoing.frame().length)) {
            throw new IllegalStateException(
                    "the queue has no space for " + outgoing.frame().length + " more bytes; it holds " + bytes);
        }
        bytes += outgoing.frame().length;
        shared.take(outgoing.frame().length);
        frames.add(outgoing);
    }

    /** Bytes that wait. */
    public long bytes() {
        return bytes;
    }

    /** The number of frames that wait. */
    public int size() {
        return frames.size();
    }

    /** Whether no frame waits. */
    public boolean isEmpty() {
        return frames.isEmpty();
    }

    /** The frame to send, or to go on sending; there must be one. */
    public Outgoing next() {
        return frames.element();
    }

    /** Takes out the frame that {@link #next} returned. */
    public void remove() {
        release(frames.remove());
    }

    /**
     * Drops the first frames as long as they have expired; cheap.
     *
     * @return how many
     */
    public int expireFirst(long nowNanos) {
        int dropped = 0;
        while (!frames.isEmpty() && frames.element().isExpired(nowNanos)) {
            remove();
            dropped++;
        }
        return dropped;
    }

    /**
     * Drops all frames that have expired, to make room.
     *
     * @return how many
     */
    public int expire(long nowNanos) {
        int dropped = 0;
        for (Iterator<Outgoing> all = frames.iterator(); all.hasNext(); ) {
            Outgoing outgoing = all.next();
            if (outgoing.isExpired(nowNanos)) {
                all.remove();
                release(outgoing);
                dropped++;
            }
        }
        return dropped;
    }

    /**
     * Drops all frames.
     *
     * @return how many
     */
    public int clear() {
        int dropped = frames.size();
        frames.clear();
        shared.giveBack(bytes);
        bytes = 0;
        return dropped;
    }

    private void release(Outgoing outgoing) {
        bytes -= outgoing.frame().length;
        shared.giveBack(outgoing.frame().length);
    }
}
