package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.rig.sim.SimulatedRing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All nodes increment some keys without a pause, while the first owners of those keys change in the ordinary ways. */
@Tag("slow")
class OrderedUpdatesTest {

    private static final int KEYS = 6;

    private final SimulatedRing ring =
            SimulatedRing.of(4).seed(Long.getLong("annulus.seed", 1)).start();
    private final long[] acknowledged = new long[KEYS];
    private final List<String> faults = new ArrayList<>();
    private boolean isRunning = true;

    @Test
    void joinsLeaveNoSiblings() {
        IntStream.rangeClosed(1, 3).forEach(this::startCallers);

        ring.grow();
        ring.grow();

        assertExact();
    }

    @Test
    void aCleanStopLeavesNoSiblings() {
        IntStream.rangeClosed(1, 2).forEach(this::startCallers);
        ring.seconds(1);

        for (int node = 3; node <= 4; node++) {
            ring.node(node).stop();
            ring.seconds(1);
            ring.start(node);
            ring.seconds(1);
        }

        assertExact();
    }

    private void startCallers(int node) {
        IntStream.range(0, KEYS).forEach(key -> increment(node, key));
    }

    private void increment(int node, int key) {
        Merge next = values -> {
            if (values.size() > 1) {
                faults.add("key " + key + " has siblings");
            }
            return Optional.of(bytes(Long.toString(1 + countOf(values))));
        };
        ring.keyspace(node).update(bytes("k" + key), next).whenComplete((result, failure) -> {
            if (failure == null) {
                acknowledged[key]++;
            } else {
                faults.add(failure.toString());
            }
            if (isRunning) {
                increment(node, key);
            }
        });
    }

    private void assertExact() {
        isRunning = false;
        ring.seconds(10);
        assertEquals(List.of(), faults);
        for (int key = 0; key < KEYS; key++) {
            assertTrue(acknowledged[key] > 10);
            assertEquals(
                    acknowledged[key],
                    countOf(ring.get(1, "k" + key, ReadOptions.defaults()).values()));
        }
    }

    private static long countOf(List<byte[]> values) {
        return values.stream()
                .mapToLong(value -> Long.parseLong(new String(value, StandardCharsets.UTF_8)))
                .max()
                .orElse(0);
    }
}
