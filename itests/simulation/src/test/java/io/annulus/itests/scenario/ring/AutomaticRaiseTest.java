package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import io.annulus.spi.message.Verb;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.Movement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A ring that an earlier release has stored below feature level 4 rises with no command, and nothing is served before that. */
@Tag("slow")
class AutomaticRaiseTest {

    private static final int KEYS = 20;
    private static final String SINGLE = "single";
    private static final String DECIDED = "decided";
    private static final List<String> KEYSPACES = List.of(SimulatedRing.KEYSPACE, SINGLE, DECIDED);

    /** The messages of the survey, the raise, the adoption, the sweep of leases and the job. */
    private static final Set<Verb> STEPS = Set.of(
            Verb.RING_REPLY,
            Verb.RING_VOTE_REQUEST,
            Verb.RING_VOTE_REPLY,
            Verb.DEFINITIONS_REQUEST,
            Verb.DEFINITIONS_REPLY,
            Verb.SCAN_REQUEST);

    private final Map<String, Integer> shownLevels = new HashMap<>();
    private SimulatedRing nodes;

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 3", "2, 1", "2, 3", "3, 3", "2, 7"})
    void itRisesToTheHighestLevel(int level, int members) {
        fill(members);
        nodes.stopAtLevel(level);

        nodes.start(nodes.all().toArray());

        assertServesAllAt(FeatureLevel.highest());
        assertEquals(level, Definitions.raisedFrom(AgreedValues.of(nodes.ring(1))));
    }

    @Test
    void aMemberOfThePreviousReleaseKeepsItAtLevelFourUntilTheCommit() {
        fill(3);
        nodes.stopAtLevel(3);
        shownLevels.put("n2", 4);

        nodes.start(1, 2, 3);
        shownLevels.clear();
        nodes.restart(2);
        nodes.seconds(20);

        assertServesAllAt(4);
        assertEquals(5, nodes.await(nodes.topology(1).commitUpgrade()).level());
    }

    @Test
    void besideAnOlderMemberANodeServesNothingAndNamesTheFullStop() {
        fill(3);
        nodes.stopAtLevel(3);
        shownLevels.put("n2", 3);

        startAndWait(1, 2, 3);

        assertWaits("full stop", "n2 supports only level 3: stop and upgrade it.");
        assertTrue(nodes.refusal(nodes.topology(1).commitUpgrade(true)).contains("n2 supports only level 3"));
        shownLevels.clear();
        nodes.restart(2);
        assertServesAllAt(FeatureLevel.highest());
    }

    @Test
    void noRingIsFoundedWithAnOlderMember() {
        shownLevels.put("n2", 3);
        nodes = setup(3).boot();
        nodes.seconds(20);

        assertWaits("Upgrade those that run an older version");
        shownLevels.clear();
        nodes.restart(2);
        assertEquals(FeatureLevel.highest(), nodes.ring(1).featureLevel());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void withALostMemberItNeedsTheStatementOfTheOperator(int level) {
        fill(4);
        nodes.stopAtLevel(level);

        startAndWait(1, 2, 3);

        assertWaits("n4 did not answer", "--others-stopped");
        assertTrue(nodes.refusal(nodes.topology(1).commitUpgrade()).contains("n4 did not answer"));
        nodes.await(nodes.topology(1).add(new RingChange.Remove(nodes.id(4))));
        assertTrue(nodes.refusal(nodes.topology(1).commit(true)).contains("while it is at feature level " + level));

        nodes.await(nodes.topology(1).commitUpgrade(true));
        nodes.await(nodes.topology(1).commit(true));
        nodes.awaitSteady();

        assertEquals(3, nodes.ring(1).members().size());
        assertHoldsAll(SimulatedRing.KEYSPACE);
        assertHoldsAll(DECIDED);
    }

    @Test
    void aMemberThatWasGivenUpForTheRaiseReturns() {
        fill(3);
        nodes.stopAtLevel(2);
        startAndWait(1, 2);
        nodes.await(nodes.topology(1).commitUpgrade(true));
        nodes.awaitSteady();

        nodes.start(3);

        assertServesAllAt(FeatureLevel.highest());
    }

    @Test
    void theStatementDoesNotReplaceAMajority() {
        fill(3);
        nodes.stopAtLevel(2);
        startAndWait(1);

        nodes.failure(nodes.topology(1).commitUpgrade(true));

        assertWaits("feature level 2");
    }

    /** One keyspace has a single replica, so nothing but the job can bring its keys to their new owners. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aJobWaitsForTheRaiseAndThenFinishes(int level) {
        fill(4);
        stopDuringAJob(level);

        startAndWait(1, 2, 3);
        assertWaits("n4 did not answer");
        nodes.start(4);

        assertEquals(3, nodes.ring(1).members().size());
        nodes.node(4).die();
        assertServesAllAt(FeatureLevel.highest());
    }

    @Test
    void aJobWaitsForTheAdoption() {
        fill(4);
        stopDuringAJob(2);
        nodes.drop(Verb.DEFINITIONS_REPLY);

        startAndWait(1, 2, 3, 4);

        assertFalse(Definitions.areAgreed(nodes.ring(1)));
        assertEquals(RingJob.State.COPYING, nodes.jobs().get(0).state());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("thorough")
    void aPowerCutAtAnyStepLosesNothing(boolean ofAllNodes) {
        boolean isCut = true;
        for (int step = 1; isCut; step += ofAllNodes ? 2 : 3) {
            fill(4);
            stopDuringAJob(2);
            AtomicInteger left = new AtomicInteger(step);
            nodes.world.network().deliverOnly((from, message) -> {
                left.addAndGet(STEPS.contains(message.verb()) ? -1 : 0);
                return true;
            });
            nodes.all().forEach(nodes::stopAndStart);

            nodes.until(() -> left.get() <= 0 || nodes.all().allMatch(this::hasEndedJob));
            isCut = left.get() <= 0;
            List<Integer> victims = ofAllNodes ? nodes.running() : List.of(1 + step % 4);
            victims.forEach(i -> nodes.node(i).crash());
            victims.forEach(i -> nodes.node(i).restart());

            nodes.awaitSteady();
            nodes.node(4).die();
            assertServesAllAt(FeatureLevel.highest());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void snapshotsOfAnEarlierReleaseRiseToo(int level) {
        fill(3);
        nodes.stopAtLevel(level);
        // Only the copy of a running node counts as a snapshot.
        nodes.drop(Verb.RING_VOTE_REQUEST);
        startAndWait(1, 2, 3);
        nodes.backUp();
        nodes.deliverAll();
        nodes.awaitSteady();
        nodes.put(1, "key0", "after the snapshot", WriteOptions.all());

        nodes.restoreAll();
        nodes.awaitSteady();

        assertServesAllAt(FeatureLevel.highest());
    }

    @Test
    void theCopiedDirectoryOfASoleMemberWaitsForTheOperator() {
        fill(1);
        nodes.stopAtLevel(3);
        nodes.backUp();
        nodes.node(1).restore();

        startAndWait(1);

        assertWaits("copied data directory", "kv:upgrade --commit");
        nodes.await(nodes.topology(1).commitUpgrade());
        nodes.awaitSteady();
        assertServesAllAt(FeatureLevel.highest());
    }

    private RingSetup setup(int members) {
        return SimulatedRing.of(members)
                .weight(1)
                .poll(Duration.ZERO)
                .keyspaces(
                        KeyspaceSettings.of(SimulatedRing.KEYSPACE, KeyspaceMode.CAUSAL, 3),
                        KeyspaceSettings.of(SINGLE, KeyspaceMode.LAST_WRITE_WINS, 1),
                        KeyspaceSettings.ofLinearizable(DECIDED, 3))
                .featureLevel(
                        node -> shownLevels.getOrDefault(node.settings().node().name(), FeatureLevel.highest()));
    }

    private void fill(int members) {
        nodes = setup(members).start();
        nodes.seconds(2);
        for (String name : KEYSPACES) {
            nodes.each(KEYS, i -> keyspace(name).put(bytes("key" + i), bytes("value" + i)));
        }
    }

    private void stopDuringAJob(int level) {
        nodes.drop(Verb.COPY_REQUEST);
        nodes.commit(new RingChange.Leave(nodes.id(4)));
        nodes.stopAtLevel(level);
        nodes.deliverAll();
    }

    private void startAndWait(int... numbers) {
        IntStream.of(numbers).forEach(nodes::stopAndStart);
        nodes.seconds(20);
    }

    private boolean hasEndedJob(int i) {
        return nodes.serves(i) && Movement.of(nodes.ring(i)).isEmpty();
    }

    private void assertWaits(String... reasons) {
        assertEquals(Standing.FORMING, nodes.standing(1));
        assertEquals(Optional.empty(), nodes.annulus(1).ring().ring());
        assertFalse(nodes.serves(1));
        String problems = nodes.problems(1, Problem.STANDING).toString();
        List.of(reasons).forEach(reason -> assertTrue(problems.contains(reason), problems));
    }

    private void assertServesAllAt(int level) {
        nodes.running().forEach(i -> assertEquals(level, nodes.ring(i).featureLevel()));
        KEYSPACES.forEach(this::assertHoldsAll);
    }

    private void assertHoldsAll(String name) {
        for (int i = 0; i < KEYS; i++) {
            ReadResult read = nodes.await(keyspace(name).get(bytes("key" + i)));
            assertEquals(List.of("value" + i), TestData.texts(read.values()), name);
        }
    }

    private Keyspace keyspace(String name) {
        nodes.until(name, () -> nodes.at(1).keyspace(name).isPresent());
        return nodes.at(1).keyspace(name).orElseThrow();
    }
}
