package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.message.Verb;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A disposable member stops while clients wait on all nodes, so that background work has only a part of its guaranteed rate. */
class BusyStopTest {

    private static final int VALUES = 1_500;

    private final Deployment app = new Deployment(Deployment.disposable());
    private final SimulatedRing ring = app.ring;

    @Test
    void theHandoverDoesNotYieldToThem() {
        app.scaleTo(4);
        ring.each(VALUES, i -> ring.keyspace(1).put(bytes("key" + i), new byte[20_000], WriteOptions.all()));
        keepClientsWaiting();
        long startNanos = ring.world.nanos();

        app.stop(List.of(1));

        assertTrue(ring.secondsSince(startNanos) < 10, ring.secondsSince(startNanos) + " s");
    }

    /** The members regain arcs of which they still have records, and must check those first. */
    @Test
    void norDoesTheCheckOfLeftovers() {
        app.scaleTo(3);
        ring.each(VALUES, i -> ring.keyspace(1).put(bytes("key" + i), new byte[2_000], WriteOptions.all()));
        ring.drop(Verb.HANDOVER_REQUEST);
        app.scaleTo(4);
        keepClientsWaiting();
        keepStreamingElsewhere();
        ring.world.after(Duration.ofSeconds(1), ring::deliverAll);
        long startNanos = ring.world.nanos();

        app.stop(List.of(1));

        assertTrue(ring.secondsSince(startNanos) < 10, ring.secondsSince(startNanos) + " s");
    }

    /** As the other keyspaces of the job would. */
    private void keepStreamingElsewhere() {
        ring.world.after(Duration.ofMillis(100), this::keepStreamingElsewhere);
        ring.machines(ring.running()).forEach(node -> node.loop().background().spend(Budget.Job.STREAMING, 1 << 20));
    }

    private void keepClientsWaiting() {
        ring.world.after(Duration.ofMillis(100), this::keepClientsWaiting);
        ring.machines(ring.running())
                .forEach(node -> node.loop()
                        .background()
                        .noteClients(node.time().nanos(), Duration.ofSeconds(1).toNanos(), 1));
    }
}
