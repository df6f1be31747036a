package io.annulus.transport.frame;

import java.util.Objects;

/** A frame on its way out, whole or in parts. Owned by one thread. */
public final class Outgoing {

    private final byte[] frame;
    private final long frameId;
    private long expiresNanos;
    private int sent;

    /**
     * @param frame handed over, not copied
     * @param frameId number of the frame for its parts
     * @param expiresNanos from when on nobody has a use for it
     */
    public Outgoing(byte[] frame, long frameId, long expiresNanos) {
        this.frame = Objects.requireNonNull(frame, "frame");
        this.frameId = frameId;
        this.expiresNanos = expiresNanos;
    }

    /** The whole frame. */
    public byte[] frame() {
        return frame;
    }

    /** Its number. */
    public long frameId() {
        return frameId;
    }

    /** How many of its bytes have gone. */
    public int sent() {
        return sent;
    }

    /**
     * Takes note that more of it has gone.
     *
     * @param untilNanos when the next part must have gone
     */
    public void advance(int bytes, long untilNanos) {
        sent += bytes;
        expiresNanos = untilNanos;
    }

    /** Whether all of it has gone. */
    public boolean isDone() {
        return sent >= frame.length;
    }

    boolean isExpired(long nowNanos) {
        return nowNanos - expiresNanos >= 0;
    }
}
