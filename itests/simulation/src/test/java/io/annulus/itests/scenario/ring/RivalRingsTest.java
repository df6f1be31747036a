package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Lease;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.runtime.Cancellable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Disposable members return on their disks after their successors have started empty. */
class RivalRingsTest {
    private static final List<Integer> OLD = List.of(1, 2, 3);
    private static final List<Integer> NEW = List.of(4, 5, 6);
    private static final String STANDS_DOWN = "Another ring serves behind the same seeds";

    private final Deployment app = new Deployment(Deployment.disposable());
    private final SimulatedRing ring = app.ring;

    @Test
    void theyServeNothingAndKeepTheirData() {
        replaceAll();
        app.work();

        restart(OLD);

        assertNeverServe(OLD, 30);
        OLD.forEach(this::assertStandsDown);
        assertEquals(List.of(), app.failures);
        assertEquals("new", ring.get(4, "price"));

        NEW.forEach(app::kill);
        shutDown(OLD);
        resume(OLD);
        assertEquals("old", ring.get(1, "price"));
    }

    @Test
    void theyServeAgainOnlyOnceNoneOfThemStandsDown() {
        replaceAll();
        restart(List.of(1));
        assertNeverServe(OLD, 10);
        NEW.forEach(app::kill);

        restart(List.of(2, 3));

        assertNeverServe(OLD, 30);
        assertTrue(ring.explanation(2).contains("has stood down"), ring.explanation(2));
        shutDown(List.of(1));
        resume(List.of(1));
        assertEquals("old", ring.get(1, "price"));
    }

    @Test
    void theyWaitForListedInstancesThatTheyCannotReach() {
        replaceAll();
        Cancellable cut = ring.world.network().partition(ring.machines(OLD), ring.machines(NEW));

        restart(OLD);

        assertNeverServe(OLD, 30);
        assertTrue(ring.explanation(1).contains("which may hold a later ring"), ring.explanation(1));
        cut.cancel();
        assertNeverServe(OLD, 15);
        OLD.forEach(this::assertStandsDown);
    }

    @Test
    void afterARebootTheLaterRingServesAlthoughTheEarlierStartsFirst() {
        replaceAll();
        shutDown(NEW);
        app.dns.answer(asker -> ring.machines(ring.all().boxed().toList()));
        restart(OLD);
        assertNeverServe(OLD, 5);

        restart(NEW);

        assertNeverServe(OLD, 20);
        OLD.forEach(this::assertStandsDown);
        assertEquals("new", ring.get(4, "price"));
    }

    @Test
    void theLaterRingWaitsUntilAnEarlierOneThatServesHasStoodDown() {
        replaceAll();
        shutDown(NEW);
        resume(OLD);

        restart(NEW);

        ring.until("the later ring", () -> NEW.stream().anyMatch(ring::serves));
        OLD.forEach(this::assertStandsDown);
        ring.until("its readiness", () -> NEW.stream().allMatch(app::isReady));
        assertEquals("new", ring.get(4, "price"));
    }

    @Test
    void andUntilItsLeasesHaveRunOut() {
        replaceAll();
        shutDown(NEW);
        resume(OLD);
        Lease earlier = ring.await(
                        app.locks(1).leases().acquire("job", "old", Duration.ofSeconds(25), Duration.ofSeconds(40)))
                .orElseThrow();

        restart(NEW);

        ring.seconds(15);
        assertTrue(ring.explanation(4).contains("ends by itself"), ring.explanation(4));
        ring.until("the later ring", () -> NEW.stream().anyMatch(ring::serves));
        assertFalse(earlier.isValid());
    }

    @Test
    void ofTwoRingsThatServeTheEarlierOneStandsDown() {
        replaceAll();
        List<SimulatedNode> old = ring.machines(OLD);
        Cancellable cut = ring.world.network().partition(old, ring.machines(NEW));
        app.dns.answer(asker -> old.contains(asker) ? old : ring.machines(NEW));
        restart(OLD);
        ring.until("two rings", () -> OLD.stream().allMatch(app::isReady));

        cut.cancel();
        app.dns.answer(asker -> app.dns.running());
        ring.seconds(20);

        OLD.forEach(this::assertStandsDown);
        OLD.forEach(i -> assertEquals(Standing.CONFLICT, ring.standing(i)));
        app.awaitReady();
        assertEquals("new", ring.get(4, "price"));
    }

    @Test
    void aNewInstanceJoinsTheRingThatServes() {
        replaceAll();
        restart(OLD);
        ring.seconds(10);

        int newcomer = app.start();

        app.awaitReady();
        assertEquals("new", ring.get(newcomer, "price"));
    }

    @Test
    void aRestartWaitsForNoAbsentMemberOfTheSameRing() {
        app.scaleTo(3);
        ring.put(1, "price", "old", WriteOptions.all());
        shutDown(OLD);
        app.dns.answer(asker -> ring.machines(OLD));

        resume(List.of(1, 2));

        assertEquals("old", ring.get(1, "price"));
    }

    @Test
    void aRestartBesideItsRingIsNotDelayed() {
        app.scaleTo(3);
        ring.node(1).kill();

        restart(List.of(1));

        assertTrue(ring.within(Duration.ofSeconds(1), () -> ring.serves(1)));
    }

    private void replaceAll() {
        app.scaleTo(3);
        ring.put(1, "price", "old", WriteOptions.all());
        shutDown(OLD);
        app.scaleTo(3);
        ring.put(4, "price", "new", WriteOptions.all());
    }

    private void shutDown(List<Integer> some) {
        app.instances.removeAll(some);
        ring.machines(some).forEach(SimulatedNode::kill);
    }

    private void restart(List<Integer> some) {
        ring.machines(some).forEach(SimulatedNode::restart);
    }

    private void resume(List<Integer> some) {
        restart(some);
        app.instances.addAll(some);
        app.awaitReady();
    }

    private void assertNeverServe(List<Integer> some, int seconds) {
        assertFalse(ring.within(Duration.ofSeconds(seconds), () -> some.stream().anyMatch(ring::serves)));
    }

    private void assertStandsDown(int i) {
        assertTrue(ring.explanation(i).startsWith(STANDS_DOWN), ring.explanation(i));
        assertFalse(app.isReady(i));
    }
}
