package io.annulus.testkit;

import static io.annulus.testkit.RegionsFixture.KEYSPACES;
import static io.annulus.testkit.RegionsFixture.bytes;
import static io.annulus.testkit.RegionsFixture.get;
import static io.annulus.testkit.RegionsFixture.join;
import static io.annulus.testkit.RegionsFixture.put;
import static io.annulus.testkit.RegionsFixture.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.Topology;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A ring whose wall clocks are right again recovers without a restart, and keeps its writes in order. */
class CorrectedClocksTest {
    private static final long HOUR = 3_600_000;
    private static final WriteOptions SLOPPY = WriteOptions.acks(1).withSloppy(true);
    private static final Duration SOON = Duration.ofSeconds(10);

    private final long seed = Long.getLong("annulus.seed", 1);
    private final TestRegions regions = new TestRegions(seed);
    private final TestCluster west = regions.add("west", 1, KEYSPACES);
    private TestCluster east;

    @AfterEach
    void close() {
        regions.close();
    }

    @ParameterizedTest
    @CsvSource({"3, 800", "2, -800", "1, 800", "1, 3600000", "1, -3600000", "2, 3600000", "5, 3600000"})
    void aRingThatStartedWithWrongClocksRecoversAndLaterWritesWin(int nodes, long skewMillis) {
        startEast(nodes, skewMillis);
        put(east, "latest", "a", "wrong time");
        assertTrue(namesClock(east) && namesClock(west), problems(east) + " " + problems(west));

        for (int node = 1; node <= nodes; node++) {
            machine(node).skewWall(Duration.ZERO);
            east.advance(Duration.ofSeconds(1));
        }
        east.advance(SOON);

        assertRecovered();
        assertFalse(put(east, "latest", "a", "east").discarded());
        regions.awaitInSync();
        assertEquals(Set.of("east"), get(west, "latest", "a"));
        assertFalse(put(west, "latest", "a", "west").discarded());
        regions.awaitInSync();
        assertEquals(Set.of("west"), readAll("a"));
        join(east.keyspace("latest").delete(bytes("a"), WriteOptions.defaults()));
        assertEquals(Set.of(), readAll("a"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aRingRecoversFromAnyHistoryOfJumpsAndDrift(int nodes) {
        startEast(nodes, 0);
        Random random = new Random(seed + nodes);
        long[] sizes = {300, 600, 900, 1_500, HOUR};
        for (int round = 0; round < 3; round++) {
            for (int step = 0; step < 8; step++) {
                SimulatedNode one = machine(1 + random.nextInt(nodes));
                Duration skew =
                        Duration.ofMillis(sizes[random.nextInt(sizes.length)] * (random.nextBoolean() ? 1 : -1));
                switch (random.nextInt(4)) {
                    case 0 -> one.skewWall(skew);
                    case 1 -> one.drift(random.nextInt(201) - 100);
                    case 2 -> restart(one);
                    default -> east.nodes().all().forEach(node -> node.node().skewWall(skew));
                }
                east.advance(Duration.ofMillis(random.nextInt(4_000)));
            }
            east.nodes().all().forEach(node -> node.node().correctClocks());
            correctEast();
            east.advance(Duration.ofSeconds(25));
            assertRecovered();
        }
    }

    @Test
    void theLastMemberOfARingFollowsItsCorrectedClock() {
        startEast(2, HOUR);
        Topology topology = east.nodes().get(1).topology().orElseThrow();
        topology.add(new RingChange.Leave(machine(2).settings().node()));
        east.advance(Duration.ofSeconds(1));
        topology.commit(true);
        east.advance(Duration.ofSeconds(40));
        east.crash(2);
        east.advance(SOON);

        correctEast();

        assertRecovered();
    }

    @Test
    void aJumpThatNobodyCanConfirmIsIgnoredAndReported() {
        startEast(3, 0);
        east.isolate(1);
        east.awaitDown(1);
        machine(1).skewWall(Duration.ofHours(1));
        east.advance(SOON);

        assertTrue(problems(east).toString().contains("has jumped by"), problems(east)::toString);
        assertFalse(namesClock(west));
    }

    @Test
    void aContradictedClockIsTrustedAfterItsCorrectionWhileThePeersAreOutOfReach() {
        startEast(3, 0);
        machine(1).skewWall(Duration.ofHours(1));
        restart(machine(1));
        east.advance(SOON);
        east.isolate(1);
        east.awaitDown(1);
        assertTrue(namesClock(east));

        correctEast();

        assertFalse(namesClock(east), problems(east)::toString);
    }

    @Test
    void twoNodesThatDriftApartBothReportIt() {
        startEast(2, 0);
        machine(1).drift(100);
        east.advance(SOON);

        for (SimulatedAnnulus node : east.nodes().all()) {
            String problems = node.annulus().orElseThrow().diagnose().toString();
            assertTrue(problems.contains("the clock of the only other reachable node"), problems);
        }
    }

    @Test
    void oneWrongClockHoldsUpNoLink() {
        startEast(3, 0);
        machine(1).skewWall(Duration.ofHours(1));
        restart(machine(1));
        east.advance(SOON);
        IntStream.range(0, 20).forEach(key -> put(east, "latest", "k" + key, "east"));

        regions.awaitInSync();

        assertEquals(1, problems(east).size(), problems(east)::toString);
        IntStream.range(0, 20).forEach(key -> assertEquals(Set.of("east"), get(west, "latest", "k" + key)));
    }

    @Test
    void aLaterWriteWinsAfterARestartWithTheCorrectedClock() {
        startEast(1, HOUR);
        put(east, "latest", "a", "earlier");
        machine(1).skewWall(Duration.ZERO);
        restart(machine(1));
        east.advance(SOON);

        put(east, "latest", "a", "later");

        assertEquals(Set.of("later"), readAll("a"));
    }

    @Test
    void aLaterWriteWinsOverAnEarlierOneThatNoReachableOwnerHolds() {
        startEast(5, HOUR);
        Keyspace keyspace = east.keyspace("latest", 1);
        east.partition(List.of(1, 2), List.of(3, 4, 5));
        east.advance(SOON);
        IntStream.range(0, 20).forEach(key -> join(keyspace.put(bytes("k" + key), bytes("earlier"), SLOPPY)));
        correctEast();
        east.crash(2);
        east.advance(SOON);

        IntStream.range(0, 20).forEach(key -> join(keyspace.put(bytes("k" + key), bytes("later"), SLOPPY)));
        east.heal();
        east.restart(2);
        east.advance(SOON);

        IntStream.range(0, 20).forEach(key -> assertEquals(Set.of("later"), readAll("k" + key)));
    }

    @Test
    void aWriteWhoseIdFixesAnEarlierTimestampIsReportedAsDiscarded() {
        startEast(3, HOUR);
        put(east, "latest", "a", "earlier");
        correctEast();
        Keyspace keyspace = east.keyspace("latest");

        WriteOptions once = SLOPPY.withSloppy(false).withWriteId(keyspace.newWriteId(bytes("a")));

        assertTrue(join(keyspace.put(bytes("a"), bytes("later"), once)).discarded());
    }

    private void startEast(int nodes, long skewMillis) {
        east = regions.add("east", nodes, KEYSPACES);
        regions.link("east", "west", "latest");
        if (skewMillis != 0) {
            east.nodes().all().forEach(node -> node.node().stop());
            east.nodes().all().forEach(node -> node.node().skewWall(Duration.ofMillis(skewMillis)));
            east.nodes().all().forEach(node -> node.node().restart());
            east.advance(SOON);
        }
    }

    private void correctEast() {
        east.nodes().all().forEach(node -> node.node().skewWall(Duration.ZERO));
        east.advance(SOON);
    }

    private SimulatedNode machine(int number) {
        return east.nodes().get(number).node();
    }

    private static void restart(SimulatedNode node) {
        node.stop();
        node.restart();
    }

    private Set<String> readAll(String key) {
        return texts(join(east.keyspace("latest").get(bytes(key), ReadOptions.all())));
    }

    private void assertRecovered() {
        assertFalse(namesClock(east) || namesClock(west), () -> "seed " + seed + problems(east) + problems(west));
        regions.awaitInSync();
    }

    private static boolean namesClock(TestCluster region) {
        return problems(region).stream().anyMatch(problem -> problem.contains("clock"));
    }

    private static List<String> problems(TestCluster region) {
        return region.nodes().all().stream()
                .filter(node -> node.node().isRunning())
                .flatMap(node -> node.annulus().stream())
                .flatMap(annulus -> annulus.diagnose().stream())
                .map(Problem::message)
                .toList();
    }
}
