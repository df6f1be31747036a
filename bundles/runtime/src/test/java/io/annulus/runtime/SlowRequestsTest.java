package io.annulus.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Operation;
import io.annulus.spi.loop.SlowRequest;
import io.annulus.spi.loop.Wait;
import io.annulus.spi.runtime.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Times are in milliseconds. */
final class SlowRequestsTest implements TimeSource {

    private static final long MILLI = 1_000_000;

    /** The monotonic clock overflows during each test. */
    private static final long ORIGIN = Long.MAX_VALUE - 10 * MILLI;

    private long now;
    private long collected = 500;
    private long withoutCore = 300;
    private final SlowRequests requests = new SlowRequests(
            this, Map.of(Wait.COLLECTION, () -> collected * MILLI, Wait.CORE, () -> withoutCore * MILLI));

    @Override
    public long nanos() {
        return at(now);
    }

    @Override
    public long wallMillis() {
        return 1_000 + now;
    }

    @BeforeEach
    void takeFirstSample() {
        requests.update();
    }

    @Test
    void aRequestsTimeIsDividedAmongWhatDelayedIt() {
        now = 20;
        collected += 8;
        requests.update();
        now = 50;
        requests.workEnded(Wait.SYNC_BEHIND_FLUSH, at(25));
        withoutCore += 3;
        end(Operation.PUT, 0, 20, 60);

        assertEquals(
                Map.of(
                        Wait.COLLECTION,
                        8L,
                        Wait.QUEUE,
                        12L,
                        Wait.CORE,
                        3L,
                        Wait.SYNC_BEHIND_FLUSH,
                        25L,
                        Wait.OTHER,
                        12L),
                waits());
        assertEquals(1_060, requests.slowest().get(0).endMillis());
    }

    @Test
    void aPauseIsNotCountedAgainAsALongTurnOrSync() {
        now = 30;
        collected += 30;
        requests.workEnded(Wait.LOOP, at(0));
        requests.workEnded(Wait.SYNC, at(0));
        end(Operation.PUT, 0, 0, 30);

        assertEquals(Map.of(Wait.COLLECTION, 30L), waits());
    }

    @Test
    void aGetIsNotBlamedOnTheLogOrOnWorkOutsideItsTime() {
        now = 10;
        requests.workEnded(Wait.DISK_READ, at(0));
        now = 40;
        requests.workEnded(Wait.SYNC, at(10));
        end(Operation.GET, 10, 0, 40);

        assertEquals(Map.of(Wait.OTHER, 30L), waits());
    }

    @Test
    void onlyTheSlowestOfTheLastTwoPeriodsAreKept() {
        LongStream.range(1, 100).forEach(took -> end(Operation.GET, now, 0, now + took));
        assertEquals(
                LongStream.range(0, SlowRequests.KEPT).map(i -> 99 - i).boxed().toList(), latencies());

        now += SlowRequests.PERIOD_NANOS / MILLI;
        requests.update();
        end(Operation.GET, now, 0, now + 4);
        end(Operation.GET, now, 0, now + 6);
        assertEquals(99, latencies().get(0));

        now += SlowRequests.PERIOD_NANOS / MILLI;
        requests.update();
        assertEquals(List.of(6L), latencies());
    }

    private void end(Operation operation, long begin, long queued, long end) {
        now = end;
        requests.requestEnded("users", operation, at(begin), queued * MILLI, at(end));
        requests.update();
        requests.update();
    }

    private Map<Wait, Long> waits() {
        return requests.slowest().get(0).waitNanos().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, wait -> wait.getValue() / MILLI));
    }

    private List<Long> latencies() {
        return requests.slowest().stream()
                .map(SlowRequest::tookNanos)
                .map(nanos -> nanos / MILLI)
                .toList();
    }

    private static long at(long millis) {
        return ORIGIN + millis * MILLI;
    }
}
