package io.annulus.itests.scenario.consensus;

import static io.annulus.rig.sim.TestData.bytes;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Expiry;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteResult;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.consensus.TimedMerge;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimedUpdateTest {
    private static final byte[] KEY = bytes("key");
    private static final Instant START = Instant.parse("2200-01-01T00:00:00Z");

    private final SimulatedRing ring = LinearizableRings.formed(3);

    @Test
    void concurrentUpdatesOfOnlyTheExpiryAllCount() {
        TimedMerge extend = current -> {
            Instant next = Instant.ofEpochMilli(Math.max(START.toEpochMilli(), current.expiryMillis()) + 1);
            return completedFuture(Optional.of(new TimedMerge.Next(Optional.of(KEY), Expiry.at(next))));
        };

        IntStream.range(0, 60)
                .mapToObj(i -> ring.keyspace(1 + i % 3).update(KEY, extend))
                .toList()
                .forEach(ring::await);

        assertEquals(
                Optional.of(START.plusMillis(60)),
                ring.await(ring.keyspace(1).getTimed(KEY, ReadOptions.defaults()))
                        .expiry());
    }

    @Test
    void anUpdateThatWritesNothingKeepsTheVersion() {
        WriteResult written = ring.await(ring.keyspace(1).put(KEY, KEY));
        TimedMerge read = current -> completedFuture(Optional.empty());

        assertEquals(
                written.dot(), ring.await(ring.keyspace(2).update(KEY, read)).dot());
    }
}
