package io.annulus.transport.aeron;

import io.aeron.Image;
import io.aeron.driver.Configuration;
import io.aeron.driver.PublicationImage;
import io.aeron.logbuffer.FragmentHandler;
import java.util.Queue;

/** An incoming stream. A sparse one acknowledges data and heartbeats, and sends no periodic status messages. Loop only. */
final class Inflow extends Flow {

    private final Flows flows;
    private final Image image;
    private final int streamId;
    private final Queue<Inflow> unread;
    private boolean isUnread;

    /** Null until the stream first runs by itself. */
    private PublicationImage driverSide;

    private boolean owesAck;
    private boolean isProbed;
    private long ackNanos;

    /** The end of the last message. While its handler runs, the image still has an earlier position. */
    private long consumed;

    /** @param unread the stream adds itself to this queue when it may have messages, and is in it at most once */
    Inflow(Flows flows, Image image, int streamId, Queue<Inflow> unread) {
        this.flows = flows;
        this.image = image;
        this.streamId = streamId;
        this.unread = unread;
        flows.inflows.put(Flows.key(streamId, image.sessionId()), this);
        flows.add(this);
        onData();
    }

    boolean isOf(Image other) {
        return image == other;
    }

    void onData() {
        flows.wake(this);
        if (!isUnread) {
            isUnread = true;
            unread.add(this);
        }
    }

    void onHeartbeat(long reserved) {
        if (SparseFormat.isSparse(reserved)) {
            owe();
            isProbed = true;
            ackNanos = flows.nanos();
        }
        flows.wake(this);
    }

    /**
     * Delivers fragments, after the caller has taken the stream from the queue. Returns whether any bytes were consumed: a poll stops at the
     * end of a term and does not count the padding there.
     */
    boolean poll(FragmentHandler handler, int fragments) {
        isUnread = false;
        long before = image.position();
        if (isClosed || image.poll(handler, fragments) == 0 && image.position() == before) {
            return false;
        }
        onData();
        return true;
    }

    /** Takes the reserved value and the end position of a message that is marked as sparse. */
    void onSparseMessage(long reserved, long position) {
        consumed = position;
        owe();
        Outflow opposite = SparseFormat.hasAck(reserved) ? flows.outflows.get(SparseFormat.sessionId(reserved)) : null;
        if (opposite != null) {
            opposite.onAck(SparseFormat.position(reserved));
        }
    }

    private void owe() {
        if (!isSparse && findDriverSide()) {
            flows.markSparse(this);
            DriverAccess.setTimeout(driverSide, SparseFormat.TIMEOUT_NANOS);
        }
        if (isSparse && !owesAck) {
            owesAck = true;
            ackNanos = flows.nanos() + SparseFormat.ACK_DELAY_NANOS;
        }
    }

    /** The reserved value for a message in the opposite direction, which then replaces a status message. */
    long carryAck() {
        owesAck = isProbed;
        return SparseFormat.ack(image.sessionId(), consumed);
    }

    @Override
    int run(long nowNanos) {
        if (!findDriverSide()) {
            return 0;
        }
        if (owesAck && nowNanos - ackNanos >= 0) {
            DriverAccess.window(driverSide).requireStatus(isProbed ? Long.MAX_VALUE : consumed);
            owesAck = false;
            isProbed = false;
        }
        int work = DriverAccess.run(driverSide, nowNanos);
        if (isSparse) {
            DriverAccess.postponeStatus(driverSide, nowNanos + SparseFormat.TIMEOUT_NANOS);
        }
        return work;
    }

    private boolean findDriverSide() {
        if (driverSide == null) {
            driverSide = flows.image(streamId, image.sessionId())
                    .filter(found -> found.correlationId() == image.correlationId())
                    .orElse(null);
        }
        return driverSide != null;
    }

    @Override
    boolean hasTimer() {
        return owesAck;
    }

    @Override
    long dueNanos() {
        return ackNanos;
    }

    void close() {
        flows.inflows.remove(Flows.key(streamId, image.sessionId()));
        flows.remove(this);
        if (isSparse) {
            // For this long Aeron also keeps the files of an ended stream, and refuses to reopen it.
            DriverAccess.setTimeout(driverSide, Configuration.IMAGE_LIVENESS_TIMEOUT_DEFAULT_NS);
        }
    }
}
