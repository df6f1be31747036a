package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three disposable members were scaled to one, and that one is replaced. */
class LastMemberTest {

    private final Deployment app = new Deployment(Deployment.disposable());
    private final SimulatedRing ring = app.ring;

    @BeforeEach
    void scaleToOne() {
        app.scaleTo(3);
        ring.put(1, "key", "kept", WriteOptions.defaults());
        app.scaleTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12})
    void aSuccessorThatStartsDuringTheStopGetsTheData(int seconds) {
        ring.seconds(10);
        ring.world.after(Duration.ofSeconds(seconds), app::start);

        app.stop(List.of(3));

        app.awaitReady();
        assertEquals(List.of(4), app.instances);
        assertEquals("kept", ring.get(4, "key"));
    }

    @Test
    void aSuccessorThatHasSeenTheRingStartsEmptyAlone() {
        int successor = app.start();
        ring.world.runUntil(() -> ring.serves(successor), Duration.ofSeconds(10));

        app.kill(3);

        app.awaitReady();
        assertTrue(ring.explanation(successor).contains("started empty"), ring.explanation(successor));
    }

    @Test
    void aSmallRingWarnsUntilItGrows() {
        assertEquals(List.of(), ring.problems(3, "disposable"));
        ring.seconds(10);
        assertTrue(ring.problems(3, "disposable").toString().contains("lower disposable.members"));

        app.scaleTo(3);
        ring.seconds(2);

        assertEquals(List.of(), ring.problems(3, "disposable"));
    }

    @Test
    void theLastOfASeriesOfStopsAwaitsNoSuccessor() {
        CompletableFuture<Void> drained = ring.node(3).drain().toCompletableFuture();

        assertTrue(ring.within(Duration.ofSeconds(3), drained::isDone));
    }

    @Test
    void withoutASuccessorTheStopEndsInItsTime() {
        ring.seconds(10);
        CompletableFuture<Void> drained = ring.node(3).drain().toCompletableFuture();

        assertTrue(ring.within(Duration.ofSeconds(28), drained::isDone));
    }
}
