package io.annulus.itests.scenario.ring;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.health.HealthVerdict;
import io.annulus.spi.message.Verb;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.Cancellable;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The job of a decommission ends only when the node that left holds nothing. */
class DecommissionTest {

    private final SimulatedRing nodes = unitRing(1, 4).start();

    /** The node is a stand-in for some of the keys, and an owner of the others. It is down while the job streams. */
    @Test
    void writesThatOnlyTheLeavingNodeAcknowledgedOutliveIt() {
        Cancellable cut = nodes.isolate(4);
        nodes.seconds(10);
        IntStream.range(0, 20).forEach(i -> nodes.put(4, "key" + i, "value", WriteOptions.acks(1)));
        nodes.node(4).stop();
        cut.cancel();
        long job = nodes.commitUnforced(new RingChange.Leave(nodes.id(4))).id();
        nodes.until(() -> Movement.of(nodes.ring(1))
                .filter(move -> move.phase() == Movement.Phase.SWITCHED)
                .isPresent());
        nodes.node(4).restart();
        nodes.until(
                () -> nodes.serves(4) && nodes.ring(4).epoch() == nodes.ring(1).epoch());
        nodes.world.runFor(Duration.ofMillis(400));
        nodes.node(4).pause(Duration.ofSeconds(20));

        awaitEnd(job);
        nodes.node(4).die();

        IntStream.range(0, 20).forEach(i -> assertEquals("value", nodes.get(1, "key" + i)));
    }

    @Test
    void jobWaitsForAnOwnerThatIsDownAndSurvivesARestart() {
        long job = leaveWhileDown(3);
        nodes.node(4).crash();
        nodes.node(4).restart();
        nodes.seconds(10);

        assertEquals(RingJob.State.FINISHING, job(job).state());
        assertEquals(Map.of("n4", "2"), AgreedValues.of(nodes.ring(1)).under("leaver/"), "the stored form");

        nodes.node(3).restart();
        awaitEnd(job);
        nodes.node(4).die();
        assertEquals(RingJob.State.DONE, job(job).state());
    }

    @Test
    void nodeThatDiesBeforeItsHandoverIsReportedAndCanBeRemoved() {
        long job = leaveWhileDown(4);
        nodes.seconds(70);
        assertTrue(job(job).explanation().contains("kv:remove n4"), job(job).explanation());
        assertTrue(nodes.annulus(1).diagnose().stream()
                .anyMatch(problem -> problem.message().contains("kv:remove n4")));

        nodes.commitUnforced(new RingChange.Remove(nodes.id(4)));

        assertEquals(RingJob.State.DONE, job(job).state());
    }

    /** With W = 1 the job needs every old owner, and one that has lost its data does not count. */
    @Test
    void nodeThatLosesItsDataWhileItLeavesCanBeReadmittedAndThenLeaves() {
        nodes.await(nodes.annulus(1).createKeyspace("quick", Map.of("reads", "3", "writes", "1")));
        nodes.awaitSteady();
        IntStream.range(0, 20).forEach(i -> nodes.put(1, "key" + i, "value", WriteOptions.quorum()));
        nodes.node(4).crash();
        long job = nodes.commitUnforced(new RingChange.Leave(nodes.id(4))).id();
        nodes.node(4).wipe();
        nodes.node(4).restart();
        nodes.seconds(20);
        assertEquals(RingJob.State.COPYING, job(job).state());
        assertTrue(nodes.explanation(4).contains("kv:replace --commit n4 n4"), nodes.explanation(4));

        nodes.commitUnforced(nodes.readmitting(4));
        awaitEnd(job);
        nodes.node(4).die();

        assertEquals(RingJob.State.DONE, job(job).state());
        assertEquals(3, nodes.ring(1).members().size());
        IntStream.range(0, 20).forEach(i -> assertEquals("value", nodes.get(1, "key" + i)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void nodeWhoseJobAnEarlierReleaseEndedObjectsToItsStopUntilItHasHandedOver(int level) {
        SimulatedRing old = unitRing(1, 4).start();
        old.drop(Verb.HANDOVER_REQUEST);
        IntStream.range(0, 20).forEach(i -> old.put(1, "key" + i, "value", WriteOptions.quorum()));
        old.commitUnforced(new RingChange.Leave(old.id(4)));
        old.until(() -> old.ring(4).members().size() == 3);
        old.stopAtLevel(level);

        old.start(1, 2, 3, 4);
        assertEquals(Map.of(), AgreedValues.of(old.ring(4)).under("leaver/"));
        for (int second = 0; second < 20; second++) {
            assertTrue(HealthVerdict.notStoppable(old.annulus(4)).toString().contains("only copy"), second + " s");
            old.seconds(1);
        }

        assertEquals(0, old.problems(4, "handover").size());
        old.seconds(45);
        assertEquals(1, old.problems(4, "handover").size());

        old.deliverAll();
        old.until(() -> HealthVerdict.notStoppable(old.annulus(4)).isEmpty());
        assertEquals(0, old.problems(4, "handover").size());
        assertEquals(0, old.repairs(4).cleanup().pending());
    }

    private long leaveWhileDown(int down) {
        IntStream.range(0, 20).forEach(i -> nodes.put(1, "key" + i, "value", WriteOptions.quorum()));
        long job = nodes.commitUnforced(new RingChange.Leave(nodes.id(4))).id();
        nodes.until(() -> Movement.of(nodes.ring(1)).isEmpty());
        nodes.node(down).crash();
        return job;
    }

    private RingJob job(long id) {
        return nodes.jobs().stream().filter(job -> job.id() == id).findFirst().orElseThrow();
    }

    private void awaitEnd(long id) {
        for (int polls = 0; !job(id).state().isEnd(); polls++) {
            assertTrue(polls < 400, () -> job(id).explanation());
        }
    }
}
