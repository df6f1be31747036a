package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.runtime.Cancellable;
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
    void alsoIfOneMemberFoundsARing() {
        Deployment small = new Deployment(Deployment.disposable().set("disposable.members", 1));
        small.scaleTo(1);
        small.ring.put(1, "key", "kept", WriteOptions.defaults());
        small.ring.seconds(10);
        small.ring.world.after(Duration.ofSeconds(3), small::start);

        small.stop(List.of(1));
        small.ring.seconds(5);

        small.awaitReady();
        assertEquals("kept", small.ring.get(2, "key"));
    }

    @Test
    void aNewcomerFromWhichTheMemberIsHiddenFoundsNoSecondRing() {
        int newcomer = app.start();
        ring.world.runUntil(() -> ring.serves(newcomer), Duration.ofSeconds(10));
        Cancellable cut = ring.isolate(newcomer);
        app.dns.answer(List::of);

        assertFalse(ring.within(Duration.ofMinutes(2), () -> app.isReady(newcomer)));

        cut.cancel();
        app.dns.answer(asker -> app.dns.running());
        app.awaitReady();
        assertEquals("kept", ring.get(newcomer, "key"));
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
