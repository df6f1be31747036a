package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.ClusterProblem.Severity;
import io.annulus.api.admin.Problem;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.DiskSettings;
import io.annulus.spi.health.HealthVerdict;
import io.annulus.spi.health.Quorums;
import io.annulus.spi.message.HealthGossip;
import io.annulus.spi.message.TrafficKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ClusterProblemsTest {

    private static final int ALARM_SECONDS = 10;

    private SimulatedRing ring;

    @Test
    void aMemberThatIsDownIsOneEntryWhateverTheKeyspaces() {
        ring = SimulatedRing.of(3).start();
        IntStream.range(0, 5).forEach(i -> ring.await(ring.annulus(1).createKeyspace("k" + i, Map.of())));
        ring.stop(3);
        ring.seconds(3);
        assertFalse(only(1).isAlarm());

        ring.seconds(ALARM_SECONDS);
        assertEquals(
                "n3 is down. The quorums hold, so default calls work. One more failure can stop them in every keyspace."
                        + " Start the node, or fix the network. If members are permanently lost, run kv:replace or kv:remove.",
                alarm(1, Severity.WARNING).message());

        ring.stop(2);
        ring.seconds(2 * ALARM_SECONDS);
        ClusterProblem outage = alarm(1, Severity.ERROR);
        assertEquals("n2 and n3 are down.", outage.cause());
        assertEquals(
                "Default reads and writes fail for 100 % of the keys in every keyspace. The ring cannot change, because too few voters are up.",
                outage.effect());
        assertTrue(outage.advice().contains("kv:recover"), outage::advice);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void fullDisksOfOthersAreNamedWithThePartOfThePutsThatFails(int members) {
        ring = SimulatedRing.of(members).start();
        List.of(2, 3).forEach(i -> ring.node(i).store().setRoom(OptionalLong.of(-100_000)));
        ring.seconds(ALARM_SECONDS);

        ClusterProblem full = alarm(1, Severity.ERROR);
        assertEquals(List.of(ring.id(2), ring.id(3)), full.nodes());
        assertTrue(
                full.cause().contains("The disk is full") && full.effect().startsWith("Default writes fail"),
                full::message);
        List<CompletableFuture<WriteResult>> puts = IntStream.range(0, 200)
                .mapToObj(
                        i -> ring.keyspace(1).put(bytes("key" + i), bytes("v")).toCompletableFuture())
                .toList();
        ring.seconds(ALARM_SECONDS);
        assertEquals(
                puts.stream()
                                .filter(CompletableFuture::isCompletedExceptionally)
                                .count()
                        / 200.0,
                Quorums.failing(ring.annulus(1)).applyAsDouble(ring.keyspace(1).settings()),
                0.1);
        assertEquals(List.of(), HealthVerdict.notReady(ring.annulus(1)));

        List.of(2, 3).forEach(i -> ring.node(i).store().setRoom(OptionalLong.empty()));
        ring.untilAll(
                "the end of the problem", i -> ring.annulus(i).clusterProblems().isEmpty());
    }

    @Test
    void aNodeThatDiesWhileItJoinsIsDownAndItsJobStuck() {
        ring = SimulatedRing.of(3).start();
        IntStream.range(0, 5).forEach(i -> ring.await(ring.annulus(1).createKeyspace("k" + i, Map.of())));
        ring.addSpares(1);
        long job = ring.commit(ring.joining(4)).id();
        ring.stop(4);
        ring.seconds(90);

        ClusterProblem stuck = alarm(1, Severity.WARNING);
        assertEquals("n4 is down.", stuck.cause());
        assertTrue(stuck.effect().endsWith("Job " + job + " is stuck, because it adds n4 to the ring."), stuck::effect);
        String explanation = ring.jobs().getLast().explanation();
        assertTrue(explanation.startsWith("n4 must stream 'default', 'k0', 'k1' and 3 more but is down"), explanation);
    }

    @Test
    void maintenanceExcusesANodeOnlyWhileTheQuorumsHold() {
        ring = SimulatedRing.of(3).start();
        ring.annulus(3).announceMaintenance(1_800_000);
        ring.seconds(1);
        ring.stop(3);
        ring.seconds(ALARM_SECONDS);
        assertEquals("n3 is down for maintenance.", only(1).cause());
        assertFalse(only(1).isAlarm());

        ring.stop(2);
        ring.seconds(ALARM_SECONDS);
        assertEquals("n2 and n3 are down.", alarm(1, Severity.ERROR).cause());
    }

    @Test
    void aStateThatPassesWithinSecondsRaisesNoAlarm() {
        ring = SimulatedRing.of(3).start();
        ring.await(ring.annulus(2).drain(1_000));
        assertTrue(only(2).isNew());
        assertFalse(ring.within(Duration.ofSeconds(3), this::isAnyAlarmed));
        ring.annulus(2).undoDrain();
        assertFalse(ring.within(Duration.ofSeconds(ALARM_SECONDS), this::isAnyAlarmed));
    }

    @Test
    void theReportOfAnEarlierIncarnationEnds() {
        ring = SimulatedRing.of(3).start();
        ring.await(ring.annulus(2).drain(1_000));
        ring.seconds(ALARM_SECONDS);
        assertEquals("Calls through n2 fail.", alarm(1, Severity.ERROR).effect());

        ring.powerCycle(2);

        assertTrue(ring.within(Duration.ofSeconds(ALARM_SECONDS), () -> !isAnyAlarmed()));
    }

    @Test
    void callsThatFailForNoKnownCauseAreListedEverywhere() {
        ring = SimulatedRing.of(3).start();
        ring.world.network().deliverOnly((from, message) -> message.verb().traffic() != TrafficKind.REQUEST);
        for (int second = 0; second < 15; second++) {
            ring.keyspace(2).put(bytes("secret" + second), bytes("v"));
            ring.seconds(1);
        }

        ring.all()
                .forEach(i -> assertEquals(
                        List.of(ring.id(2)), alarm(i, Severity.ERROR).nodes()));
        assertEquals(ClusterProblem.CALLS, only(1).kind());
        assertFalse(only(1).message().contains("secret"));
    }

    @Test
    void aCallThatTheKeyspaceNeverAllowsIsNoProblemOfTheCluster() {
        ring = SimulatedRing.of(3)
                .set("annulus.keyspace-default/durability", "written")
                .start();
        for (int second = 0; second < 15; second++) {
            assertInstanceOf(
                    GuaranteeNotMetException.class,
                    ring.failure(ring.keyspace(2).get(bytes("key"), ReadOptions.atomic())));
            ring.seconds(1);
        }
        assertFalse(isAnyAlarmed());
    }

    @Test
    void callsToADroppedKeyspaceAreListed() {
        ring = SimulatedRing.of(3).start();
        Keyspace handle = ring.keyspace(2);
        ring.await(ring.annulus(1).dropKeyspace(SimulatedRing.KEYSPACE));
        for (int second = 0; second < 15; second++) {
            assertInstanceOf(StoreClosedException.class, ring.failure(handle.get(bytes("key"))));
            ring.seconds(1);
        }

        assertTrue(alarm(1, Severity.ERROR).advice().contains("kv:keyspace-drop --reuse"));
    }

    @Test
    void aFailedCallNamesWhatItsOwnersReport() {
        ring = SimulatedRing.of(3).start();
        long hangs = Duration.ofMinutes(5).toNanos();
        List.of(2, 3)
                .forEach(i -> ring.node(i)
                        .store()
                        .set(new DiskSettings(
                                hangs, hangs, DiskSettings.FAST.maxReadNanos(), DiskSettings.FAST.maxWaiting())));
        ring.seconds(2 * ALARM_SECONDS);

        assertEquals(Problem.HUNG_DISK, alarm(1, Severity.ERROR).kind());
        String error =
                ring.failure(ring.keyspace(1).put(bytes("key"), bytes("v"))).getMessage();
        assertTrue(error.matches(".* Node n[23] reports: The disk hangs.*"), error);
    }

    @Test
    void reportsReachALargeRingThroughNeighboursAndSurviveLoss() {
        ring = SimulatedRing.of(24).start();
        int[] sent = {0};
        ring.world.network().deliverOnly((from, message) -> !(message instanceof HealthGossip) || ++sent[0] < 0);
        ring.await(ring.annulus(7).drain(1_000));
        ring.seconds(ALARM_SECONDS);
        assertEquals(List.of(), ring.annulus(1).clusterProblems());

        ring.world.network().deliverOnly((from, message) -> !(message instanceof HealthGossip) || ++sent[0] > 0);
        ring.seconds(4);
        ring.all()
                .forEach(i -> assertEquals(
                        List.of(ring.id(7)), alarm(i, Severity.ERROR).nodes()));

        sent[0] = 0;
        ring.seconds(20);
        assertEquals(24 * 10, sent[0], "a lasting problem costs each node one message every two seconds");
    }

    private boolean isAnyAlarmed() {
        return ring.stores().flatMap(store -> store.clusterProblems().stream()).anyMatch(ClusterProblem::isAlarm);
    }

    private ClusterProblem only(int node) {
        List<ClusterProblem> problems = ring.annulus(node).clusterProblems();
        assertEquals(1, problems.size(), problems::toString);
        return problems.getFirst();
    }

    private ClusterProblem alarm(int node, Severity severity) {
        ClusterProblem problem = only(node);
        assertTrue(problem.isAlarm() && problem.severity() == severity, problem::toString);
        return problem;
    }
}
