package io.annulus.transport.aeron;

import io.aeron.driver.Configuration;
import io.annulus.transport.TrafficClass;
import java.util.concurrent.TimeUnit;

/**
 * Tracks when a stream is due to send a heartbeat, and thins out its heartbeats while it is idle. Loop only.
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

    private final int probes;
    private int probesLeft;
    private long sentNanos;
    private long silentFromNanos;
    private boolean isIdle;

    Heartbeats(int streamId, long nowNanos) {
        probes = streamId == TrafficClass.CONTROL.streamId() ? CONTROL_PROBES : PROBES;
        silentFromNanos = nowNanos;
        onActivity(nowNanos);
    }

    /** Records data, a setup frame or the end of the stream. */
    void onActivity(long nowNanos) {
        probesLeft = probes;
        sentNanos = nowNanos;
        isIdle = false;
    }

    /** Records a heartbeat that Aeron wants to send, and returns whether to send it. */
    boolean admit(long nowNanos) {
        boolean isHeard = silentFromNanos - nowNanos > 0;
        if (probesLeft == 0 && isHeard && nowNanos - sentNanos < IDLE_INTERVAL_NANOS) {
            isIdle = true;
            return false;
        }
        probesLeft = Math.max(0, probesLeft - 1);
        sentNanos = nowNanos;
        isIdle = probesLeft == 0 && isHeard;
        return true;
    }

    void onStatusMessage(long nowNanos) {
        silentFromNanos = nowNanos + SILENCE_NANOS;
    }

    /** An idle stream needs no timer, and relies on the loop's longest sleep. */
    boolean isIdle() {
        return isIdle;
    }

    /** When Aeron wants to send the next heartbeat or setup frame. */
    long dueNanos() {
        return sentNanos + INTERVAL_NANOS + 1;
    }
}
