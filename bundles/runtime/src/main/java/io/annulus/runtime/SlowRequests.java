package io.annulus.runtime;

import io.annulus.api.Operation;
import io.annulus.runtime.DelayHistory.Delay;
import io.annulus.spi.loop.Delays;
import io.annulus.spi.loop.SlowRequest;
import io.annulus.spi.loop.Wait;
import io.annulus.spi.runtime.TimeSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps the slowest requests of the current period of five minutes and of the one before. A request that is not among them costs one comparison. One
 * thread calls {@link #update} many times a second, and does all other work.
 */
public final class SlowRequests implements Delays {

    static final int KEPT = 20;
    static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final long SLOW_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SLOW_WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int MOST_UNEXPLAINED = 1_024;

    private record Ended(String keyspace, Operation operation, long beginNanos, long queuedNanos, long endNanos) {

        long tookNanos() {
            return endNanos - beginNanos;
        }
    }

    private final TimeSource time;
    private final Map<Wait, LongSupplier> sampled;
    private final Queue<Delay> reported = new ConcurrentLinkedQueue<>();
    private final Queue<Ended> unexplained = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unexplainedCount = new AtomicInteger();

    /** Faster requests are not kept. Written by {@link #update}, read by any thread. */
    private volatile long leastNanos = SLOW_REQUEST_NANOS;

    /** Written by {@link #update}, read by any thread. */
    private volatile List<SlowRequest> slowest = List.of();

    // Owned by the thread that updates.
    private final DelayHistory history = new DelayHistory();
    private final Map<Wait, Long> totals = new EnumMap<>(Wait.class);
    private List<SlowRequest> current = List.of();
    private List<SlowRequest> previous = List.of();
    private long periodNanos;
    private long sampleNanos;

    /** @param sampled for waits that nobody reports, all the nanoseconds that they have taken so far */
    public SlowRequests(TimeSource time, Map<Wait, LongSupplier> sampled) {
        this.time = time;
        this.sampled = Map.copyOf(sampled);
        this.periodNanos = time.nanos();
        this.sampleNanos = periodNanos;
    }

    @Override
    public long nanos() {
        return time.nanos();
    }

    @Override
    public void workEnded(Wait kind, long beginNanos) {
        long now = time.nanos();
        if (now - beginNanos >= SLOW_WORK_NANOS) {
            reported.add(new Delay(kind, beginNanos, now, now - beginNanos));
        }
    }

    @Override
    public void requestEnded(String keyspace, Operation operation, long beginNanos, long queuedNanos, long endNanos) {
        if (endNanos - beginNanos >= leastNanos && unexplainedCount.get() < MOST_UNEXPLAINED) {
            unexplainedCount.incrementAndGet();
            unexplained.add(new Ended(keyspace, operation, beginNanos, queuedNanos, endNanos));
        }
    }

    @Override
    public List<SlowRequest> slowest() {
        return slowest;
    }

    /** Explains the requests that had ended at the last call. By now, the work that delayed them has usually ended and been reported too. */
    public void update() {
        long explainedNanos = sampleNanos;
        sample();
        List<Ended> due = new ArrayList<>();
        while (!unexplained.isEmpty() && unexplained.element().endNanos() - explainedNanos <= 0) {
            due.add(unexplained.remove());
            unexplainedCount.decrementAndGet();
        }
        boolean isNewPeriod = sampleNanos - periodNanos >= PERIOD_NANOS;
        if (isNewPeriod) {
            periodNanos = sampleNanos;
            previous = current;
            current = List.of();
        }
        if (isNewPeriod || !due.isEmpty()) {
            due.sort(Comparator.comparingLong(Ended::tookNanos).reversed());
            current = slowestOf(current.stream(), due.stream().limit(KEPT).map(this::explain));
            leastNanos = current.size() < KEPT
                    ? SLOW_REQUEST_NANOS
                    : current.get(KEPT - 1).tookNanos();
            slowest = slowestOf(current.stream(), previous.stream());
        }
    }

    private void sample() {
        long from = sampleNanos;
        sampleNanos = time.nanos();
        sampled.forEach((kind, source) -> {
            long total = source.getAsLong();
            Long before = totals.put(kind, total);
            if (before != null && total > before) {
                // A wait is counted when it ends, so it may have begun before the last sample.
                long lost = total - before;
                history.add(new Delay(kind, from - Math.max(0, lost - (sampleNanos - from)), sampleNanos, lost));
            }
        });
        for (Delay delay = reported.poll(); delay != null; delay = reported.poll()) {
            history.add(delay);
        }
    }

    private SlowRequest explain(Ended request) {
        long startNanos = request.beginNanos() + request.queuedNanos();
        return new SlowRequest(
                request.keyspace(),
                request.operation(),
                time.wallMillis() - TimeUnit.NANOSECONDS.toMillis(sampleNanos - request.endNanos()),
                request.tookNanos(),
                history.explain(request.operation(), request.beginNanos(), startNanos, request.endNanos()));
    }

    private static List<SlowRequest> slowestOf(Stream<SlowRequest> some, Stream<SlowRequest> others) {
        return Stream.concat(some, others)
                .sorted(Comparator.comparingLong(SlowRequest::tookNanos).reversed())
                .limit(KEPT)
                .toList();
    }
}
