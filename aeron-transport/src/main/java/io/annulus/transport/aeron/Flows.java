package io.annulus.transport.aeron;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.PublicationImage;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.annulus.transport.TrafficClass;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.ArrayListUtil;
import org.agrona.collections.Hashing;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Decides which streams run. Aeron's duty cycle, here called a sweep, visits all of them. That is fastest for a few peers, so a node
 * without sparse streams sweeps in every cycle. Any other node runs only the streams that a datagram, a message or a timer has woken, and
 * sweeps to open and close streams and for Aeron's slow timers. Loop only, except for {@link #sweepSoon}.
 */
final class Flows {

    /** The least time between two searches for due timers. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Sockets sockets;
    private final List<Flow> all = new ArrayList<>();
    private final Deque<Flow> ready = new ArrayDeque<>();
    private final ArrayList<Flow> watched = new ArrayList<>();

    /** By session id, which a driver gives to only one of its streams. */
    final Int2ObjectHashMap<Outflow> outflows = new Int2ObjectHashMap<>();

    /** By {@link #key}. */
    final Long2ObjectHashMap<Inflow> inflows = new Long2ObjectHashMap<>();

    private MediaDriver.Context context;
    private ReceiveEndpoint port;
    private AtomicCounter sentBytes;
    private int sparse;
    private boolean hasWoken;
    private long tickNanos;
    private long sweptNanos;

    /** Set by the loop and by the resolver thread, and cleared by the loop. */
    private volatile boolean needsSweep;

    Flows(Sockets sockets, long nowNanos) {
        this.sockets = sockets;
        this.sweptNanos = nowNanos;
    }

    static long key(int streamId, int sessionId) {
        return Hashing.compoundKey(streamId, sessionId);
    }

    /** Called once, when the driver opens the node's port. */
    void attach(MediaDriver.Context driver, ReceiveEndpoint endpoint) {
        context = driver;
        port = endpoint;
        sentBytes = driver.systemCounters().get(SystemCounterDescriptor.BYTES_SENT);
    }

    AtomicCounter sentBytes() {
        return sentBytes;
    }

    Optional<PublicationImage> image(int streamId, int sessionId) {
        return DriverAccess.image(port.dispatcher(), streamId, sessionId);
    }

    /** The time of the current cycle. */
    long nanos() {
        return context.receiverCachedNanoClock().nanoTime();
    }

    void add(Flow flow) {
        all.add(flow);
        wake(flow);
    }

    void markSparse(Flow flow) {
        flow.isSparse = true;
        if (sparse++ == 0) {
            all.forEach(this::wake);
        }
    }

    void remove(Flow flow) {
        flow.isClosed = true;
        all.remove(flow);
        sparse -= flow.isSparse ? 1 : 0;
    }

    /** Runs a stream in the next cycle. */
    void wake(Flow flow) {
        if (sparse > 0) {
            hasWoken = true;
            keepReady(flow);
        }
    }

    private void keepReady(Flow flow) {
        if (!flow.isReady) {
            flow.isReady = true;
            ready.add(flow);
        }
    }

    /** Runs a stream when its timer is due, at most a tick late. */
    void watch(Flow flow) {
        if (sparse == 0 || !flow.hasTimer()) {
            return;
        }
        if (watched.isEmpty() || tickNanos - flow.dueNanos() > TICK_NANOS) {
            tickNanos = nanos() + Math.max(TICK_NANOS, flow.dueNanos() - nanos());
        }
        if (!flow.isWatched) {
            flow.isWatched = true;
            watched.add(flow);
        }
    }

    /** Whether only woken streams run. */
    boolean isSelective() {
        return sparse > 0;
    }

    boolean sendsSparse(TrafficClass traffic) {
        return outflows.values().stream().anyMatch(flow -> flow.isSparse && flow.streamId() == traffic.streamId());
    }

    /** Asks for a sweep, because the driver has a command to process. */
    void sweepSoon() {
        needsSweep = true;
    }

    /** Whether the caller must sweep now. */
    boolean takeSweep(long nowNanos) {
        if (!needsSweep && nowNanos - sweptNanos < Sockets.MAX_SLEEP_NANOS) {
            return false;
        }
        needsSweep = false;
        sweptNanos = nowNanos;
        return true;
    }

    /** Reads the sockets and runs the woken streams once. Returns the amount of work. */
    int runWoken(long nowNanos) {
        context.senderCachedNanoClock().update(nowNanos);
        context.receiverCachedNanoClock().update(nowNanos);
        port.drain();
        int work = sockets.takeStatus() ? DriverAccess.pollStatus(context) : 0;
        if (!watched.isEmpty() && nowNanos - tickNanos >= 0) {
            wakeDue(nowNanos);
        }
        hasWoken = false;
        for (int i = ready.size(); i > 0; i--) {
            Flow flow = ready.remove();
            flow.isReady = false;
            work += flow.isClosed ? 0 : run(flow, nowNanos);
        }
        return work;
    }

    private int run(Flow flow, long nowNanos) {
        int retries = sockets.retries();
        int work = flow.run(nowNanos);
        if (work > 0 || sockets.retries() != retries) {
            keepReady(flow);
        } else {
            watch(flow);
        }
        return work;
    }

    private void wakeDue(long nowNanos) {
        long least = Sockets.MAX_SLEEP_NANOS;
        for (int i = watched.size() - 1; i >= 0; i--) {
            Flow flow = watched.get(i);
            long left = flow.dueNanos() - nowNanos;
            if (flow.hasTimer() && left > 0) {
                least = Math.min(least, left);
                continue;
            }
            flow.isWatched = false;
            ArrayListUtil.fastUnorderedRemove(watched, i);
            if (flow.hasTimer()) {
                keepReady(flow);
            }
        }
        tickNanos = nowNanos + Math.max(TICK_NANOS, least);
    }

    /**
     * The time until the next cycle is needed, or {@link Long#MAX_VALUE}.
     *
     * @param ranNanos a time just before the last cycle; the result counts from it
     */
    long nanosToNext(long ranNanos) {
        if (isSelective()) {
            long sweep = hasWoken || needsSweep ? 0 : sweptNanos + Sockets.MAX_SLEEP_NANOS - ranNanos;
            return watched.isEmpty() ? sweep : Math.min(sweep, tickNanos - ranNanos);
        }
        long least = Long.MAX_VALUE;
        for (int i = 0; i < all.size(); i++) {
            Flow flow = all.get(i);
            // The last sweep has already dealt with an earlier deadline.
            if (flow.hasTimer() && flow.dueNanos() - ranNanos > 0) {
                least = Math.min(least, flow.dueNanos() - ranNanos);
            }
        }
        return least;
    }
}
