package io.annulus.transport.aeron;

import io.aeron.driver.Configuration;
import io.annulus.transport.TrafficClass;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Tracks when the streams to one peer are due to send a heartbeat, and thins out the heartbeats of idle streams. Loop only.
 *
 * <p>Aeron sends a heartbeat on every stream 100 ms after its last datagram, and the interval cannot be configured. The first
 * heartbeats matter, because they reveal the loss of the last data. Later ones only keep the stream open, which has a 10 s
 * timeout, and each wakes both nodes. They are therefore reduced to one per second while the peer sends status messages.
 * A peer that has fallen silent gets all heartbeats, so a restarted node is reconnected without extra delay.
 */
final class Heartbeats {

    /** Aeron's interval for both heartbeats and setup frames. */
    static final long INTERVAL_NANOS =
            Math.max(Configuration.PUBLICATION_HEARTBEAT_TIMEOUT_NS, Configuration.PUBLICATION_SETUP_TIMEOUT_NS);

    /** The number of heartbeats after the last data that are always sent. */
    static final int PROBES = 3;

    /** The same for the control stream. Its senders retry, and the next gossip message also reveals a loss. */
    static final int CONTROL_PROBES = 1;

    static final long IDLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A live peer sends a status message for each stream at least every 750 ms. */
    static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** By Aeron's stream id, so there is one entry per traffic class. */
    private final Int2ObjectHashMap<Stream> streams = new Int2ObjectHashMap<>();

    private static final class Stream {
        int sessionId;
        int probesLeft;
        long sentNanos;
        long silentFromNanos;
        boolean isIdle;
    }

    /** Records data, a setup frame or the end of a stream. */
    void onActivity(int streamId, int sessionId, long nowNanos) {
        Stream stream = stream(streamId, sessionId, nowNanos);
        stream.probesLeft = probes(streamId);
        stream.sentNanos = nowNanos;
        stream.isIdle = false;
    }

    /** Records a heartbeat that Aeron wants to send, and returns whether to send it. */
    boolean admit(int streamId, int sessionId, long nowNanos) {
        Stream stream = stream(streamId, sessionId, nowNanos);
        boolean isHeard = stream.silentFromNanos - nowNanos > 0;
        if (stream.probesLeft == 0 && isHeard && nowNanos - stream.sentNanos < IDLE_INTERVAL_NANOS) {
            stream.isIdle = true;
            return false;
        }
        stream.probesLeft = Math.max(0, stream.probesLeft - 1);
        stream.sentNanos = nowNanos;
        stream.isIdle = stream.probesLeft == 0 && isHeard;
        return true;
    }

    void onStatusMessage(int streamId, int sessionId, long nowNanos) {
        Stream stream = streams.get(streamId);
        if (stream != null && stream.sessionId == sessionId) {
            stream.silentFromNanos = nowNanos + SILENCE_NANOS;
        }
    }

    /**
     * The time until the driver must run again for a heartbeat or setup frame, or {@link Long#MAX_VALUE}. Idle streams rely on
     * the loop's longest sleep. A deadline that had passed when the driver last ran belongs to a closed stream.
     *
     * @param ranNanos a time just before the driver last ran; the result counts from it
     */
    long nanosToNext(long ranNanos) {
        long least = Long.MAX_VALUE;
        for (Stream stream : streams.values()) {
            long left = stream.sentNanos + INTERVAL_NANOS - ranNanos;
            if (!stream.isIdle && left >= 0) {
                least = Math.min(least, left + 1);
            }
        }
        return least;
    }

    private static int probes(int streamId) {
        return streamId == TrafficClass.CONTROL.streamId() ? CONTROL_PROBES : PROBES;
    }

    private Stream stream(int streamId, int sessionId, long nowNanos) {
        Stream stream = streams.get(streamId);
        if (stream == null || stream.sessionId != sessionId) {
            stream = new Stream();
            stream.sessionId = sessionId;
            stream.probesLeft = probes(streamId);
            stream.silentFromNanos = nowNanos;
            streams.put(streamId, stream);
        }
        return stream;
    }
}
