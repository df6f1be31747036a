package io.annulus.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.DrainStatus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.storage.StorageStatus.State;
import io.annulus.api.watch.NodeWatch.Question;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HealthTest {

    private static final String NOT_STARTED = "the node has not started; run kv:doctor to find the cause";

    private final FakeAnnulus node = new FakeAnnulus();

    @Test
    void nothingSpeaksAgainstANodeThatServes() {
        for (Question question : Question.values()) {
            assertObjections(question);
        }
    }

    @Test
    void aNodeThatHasNotStartedLivesAndIsNotReady() {
        StatusSample none = new StatusSample(Optional.empty(), Pulse.NONE, List.of(), List.of(), 0);
        assertEquals(List.of(), Health.objections(Question.LIVE, none));
        assertEquals(List.of(NOT_STARTED), Health.objections(Question.READY, none));
        assertEquals(List.of(NOT_STARTED), Health.objections(Question.STORAGE, none));
    }

    @Test
    void aLoopThatStandsStillIsDeadly() {
        node.pulse = Pulse.NONE;
        assertObjections(Question.LIVE, "the event loop is stalled");
        assertObjections(Question.READY, "the event loop is stalled");
    }

    @Test
    void aFencedLogIsDeadly() {
        node.storage = State.FENCED;
        node.cause = "the disk said no";
        String reason = "the storage engine refuses writes until the node is restarted: the disk said no";
        assertObjections(Question.LIVE, reason);
        assertObjections(Question.STORAGE, reason);
    }

    @Test
    void aFullDiskAndDamageCostNoLife() {
        node.cause = "the disk is full";
        node.damaged = 2;
        assertObjections(Question.LIVE);
        assertObjections(Question.READY);
        assertObjections(
                Question.STORAGE,
                "the disk is full",
                "2 corrupt ranges are waiting for repair from other replicas; kv:storage lists them");
    }

    @Test
    void theRingCheckShowsTheAlarmsOfTheCluster() {
        node.listed = List.of(
                FakeAnnulus.entry(ClusterProblem.Severity.ERROR, "It has just begun.", true),
                FakeAnnulus.entry(ClusterProblem.Severity.WARNING, "n2 is down.", false),
                FakeAnnulus.entry(ClusterProblem.Severity.NOTE, "It is intended.", false));

        assertObjections(Question.READY);
        assertObjections(Question.RING, "n2 is down. Calls work. Start it.");
    }

    @Test
    void aSlowDiskFailsTheStorageCheckAndNotReadiness() {
        node.diagnosed = List.of(Problem.degraded(Problem.SLOW_DISK, "syncs are slow"));

        assertObjections(Question.LIVE);
        assertObjections(Question.READY);
        assertObjections(Question.STORAGE, "syncs are slow");
    }

    @Test
    void aHungDiskFailsTheStorageCheck() {
        node.diagnosed = List.of(Problem.degraded(Problem.HUNG_DISK, "no sync ends"));

        assertObjections(Question.LIVE);
        assertObjections(Question.STORAGE, "no sync ends");
    }

    @Test
    void aNodeInMaintenanceIsNotReady() {
        node.maintenance = Map.of(FakeAnnulus.owner(0).node(), 60_000L);
        assertObjections(Question.LIVE);
        assertObjections(Question.READY, "the node is in maintenance; run kv:maintenance off to end it");
    }

    @Test
    void aWrongClockCostsNoLife() {
        node.pulse = Pulse.DOUBTS_CLOCK;
        assertObjections(Question.LIVE);
        assertObjections(Question.READY);
        assertObjections(Question.CLOCK, "this node's clock differs from most other nodes; kv:status shows the offset");
    }

    @Test
    void aNodeWithoutItsDataIsNotReady() {
        node.standing = Standing.AMNESIAC;
        assertObjections(Question.LIVE);
        assertObjections(Question.READY, "the node is AMNESIAC: its disk is new");
        assertObjections(Question.RING, "the node is AMNESIAC: its disk is new");
    }

    @Test
    void aNodeThatIsAboutToBeStoppedIsNotReady() {
        node.drain = new DrainStatus(DrainStatus.Phase.HINTS, 0, 1, "");
        for (String kind : List.of(Problem.DRAIN, Problem.STOPPING)) {
            node.diagnosed = List.of(new Problem(kind, Problem.Impact.NOT_SERVING, "advice for " + kind));
            assertObjections(Question.LIVE);
            assertObjections(Question.READY, "advice for " + kind);
            assertObjections(Question.RING, "advice for " + kind);
        }
    }

    @Test
    void nodesThatAreDownNeverCostALife() {
        node.down.addAll(Set.of(1, 2, 3));
        assertObjections(Question.LIVE);
    }

    @Test
    void aNodeIsReadyWhileItsDefaultsCanBeMetForMostKeys() {
        node.isStrict = true;
        node.down.add(1);
        assertObjections(Question.READY, "too few replicas are up for 75 % of the keys of keyspace carts");
        node.isStrict = false;
        assertObjections(Question.READY);
        node.down.addAll(Set.of(2, 3));
        assertObjections(Question.READY);
    }

    @Test
    void everyProblemFailsTheChecksThatItsImpactConcerns() {
        node.diagnosed = List.of(Problem.degraded(Problem.HINTS, "hints wait"));
        assertObjections(Question.LIVE);
        assertObjections(Question.READY);

        node.diagnosed = List.of(new Problem(Problem.READS, Problem.Impact.NOT_SERVING, "reads fail"));
        assertObjections(Question.LIVE);
        assertObjections(Question.READY, "reads fail");
        assertObjections(Question.RING, "reads fail");

        node.diagnosed = List.of(new Problem(Problem.LOOP, Problem.Impact.NEEDS_RESTART, "the loop died"));
        assertObjections(Question.LIVE, "the loop died");
        assertObjections(Question.READY, "the loop died");
    }

    private void assertObjections(Question question, String... reasons) {
        assertEquals(List.of(reasons), Health.objections(question, node.sight(0)));
    }
}
