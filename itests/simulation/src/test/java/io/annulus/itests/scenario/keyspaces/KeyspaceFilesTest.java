package io.annulus.itests.scenario.keyspaces;

import static io.annulus.itests.scenario.JobsKeyspace.NAME;
import static io.annulus.itests.scenario.JobsKeyspace.assertAllPresent;
import static io.annulus.itests.scenario.JobsKeyspace.awaitReady;
import static io.annulus.itests.scenario.JobsKeyspace.edit;
import static io.annulus.itests.scenario.JobsKeyspace.putAll;
import static io.annulus.itests.scenario.JobsKeyspace.ringWith;
import static io.annulus.itests.scenario.JobsKeyspace.withProblems;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.api.version.Dot;
import io.annulus.itests.scenario.JobsKeyspace;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.version.Stamp;
import io.annulus.support.config.HistoryCodec;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A file proposes a keyspace's definition, and the ring decides. */
class KeyspaceFilesTest {

    private static final String ONE = "mode=linearizable copies=1";
    private static final String THREE = "mode=linearizable copies=3";
    private static final String CAUSAL = "mode=causal";

    private SimulatedRing nodes;

    @Test
    void editedCopiesAreNotObeyedUntilAllFilesAgreeAndTheDataIsStreamed() {
        nodes = ringWith(ONE, ONE, ONE);
        putAll(nodes, 1);

        edit(nodes, THREE, 2, 3);
        nodes.seconds(10);

        assertEquals(List.of(2, 3), withProblems(nodes));
        assertTrue(nodes.problems(2, "definition")
                .get(0)
                .contains("sets copies = 3, reads = 2, writes = 2 for keyspace 'jobs'"));
        assertAllPresent(nodes);
        for (int i = 0; i < 10; i++) {
            assertTrue(tryLease(1, "lease" + i));
            assertFalse(tryLease(3, "lease" + i));
        }

        edit(nodes, THREE, 1);
        awaitCopies(3);
        assertEquals(List.of(), withProblems(nodes));
        nodes.node(2).kill();
        assertAllPresent(nodes);
    }

    private boolean tryLease(int node, String name) {
        return nodes.await(nodes.keyspace(node).leases().acquire(name, "n" + node, Duration.ofHours(1), Duration.ZERO))
                .isPresent();
    }

    private void awaitCopies(int copies) {
        nodes.untilAll(
                "the new definition",
                node -> nodes.keyspace(node).settings().copies() == copies
                        && Movement.of(nodes.ring(node)).isEmpty());
    }

    @Test
    void unchangedFilesDoNotUndoACommand() {
        nodes = ringWith("copies=2", "copies=2", "copies=2");
        nodes.change(new RingChange.Alter(new KeyspaceQuorum(NAME, 3, 2, 2)));

        edit(nodes, "copies=2 reads=1", 1, 2, 3);
        nodes.seconds(15);

        assertEquals(3, nodes.keyspace(2).settings().copies());
        assertEquals(List.of(), withProblems(nodes));
        edit(nodes, "copies=1", 1, 2, 3);
        awaitCopies(1);
    }

    @Test
    void oneOfTwoFilesThatComeAtOnceDefinesTheKeyspace() {
        nodes = ringWith("", "", "");
        List<String> files = List.of(ONE, CAUSAL, CAUSAL);
        for (int node = 1; node <= 3; node++) {
            nodes.at(node).configure(JobsKeyspace.wiring(files.get(node - 1)), Upkeep.USUAL);
            nodes.node(node).kill();
        }
        IntStream.rangeClosed(1, 3).forEach(node -> nodes.node(node).restart());
        awaitReady(nodes);
        nodes.untilAll(
                "the new definition",
                node -> nodes.at(node).keyspace(NAME).isPresent()
                        && nodes.at(node).serves());

        KeyspaceSettings agreed = nodes.keyspace(1).settings();
        assertEquals(agreed, nodes.keyspace(2).settings());
        assertEquals(agreed.linearizable() ? List.of(2, 3) : List.of(1), withProblems(nodes));
        putAll(nodes, 2);
        assertAllPresent(nodes);
    }

    @Test
    void anImportThatWaitsForAnotherModeIsRefused() {
        nodes = ringWith("", "", "");
        nodes.node(3).kill();
        edit(nodes, "mode=last-write-wins", 1, 2);
        nodes.at(3).configure(JobsKeyspace.wiring(CAUSAL), Upkeep.USUAL);
        nodes.node(1).kill();
        nodes.node(2).kill();
        nodes.node(3).restart();
        nodes.until(() -> nodes.at(3).keyspace(NAME).isPresent());
        byte[] causal =
                new RecordVersioning().delta(new byte[0], new Stamp(new Dot(1, 1), 1, 0), Optional.of(bytes("v")));

        CompletionStage<List<KeyResult<Receipt>>> joined =
                nodes.keyspace(3).records().join(List.of(Map.entry(bytes("k1"), causal)));
        nodes.node(1).restart();
        nodes.node(2).restart();

        String refusal =
                nodes.refusal(joined.thenApply(results -> results.get(0).orElseThrow()));
        assertTrue(refusal.contains("is now last-write-wins"), refusal);
        awaitReady(nodes);
        putAll(nodes, 3);
        assertAllPresent(nodes);
    }

    @Test
    void withoutVotersANodeServesWhatIsAgreedAndNothingElse() {
        nodes = ringWith(CAUSAL, CAUSAL, CAUSAL);
        putAll(nodes, 1);
        nodes.node(2).kill();
        nodes.node(3).kill();

        edit(nodes, CAUSAL, 1);

        assertTrue(nodes.await(nodes.keyspace(1).get(bytes("k1"), ReadOptions.one()))
                .value()
                .isPresent());
        nodes.at(1).configure(List.of(KeyspaceSettings.of("new", KeyspaceMode.CAUSAL, 3)), Upkeep.USUAL);
        nodes.node(1).kill();
        nodes.node(1).restart();
        nodes.seconds(6);
        Keyspace unagreed = nodes.at(1).keyspace("new").orElseThrow();
        assertTrue(nodes.refusal(unagreed.put(bytes("k"), bytes("v"), WriteOptions.acks(1)))
                .contains("has not agreed"));
        assertEquals(List.of(1), withProblems(nodes));

        nodes.node(2).restart();
        awaitReady(nodes);
        assertEquals(List.of(), withProblems(nodes));
    }

    @Test
    void aNodeThatMissedADropStartsWithAnotherMode() {
        nodes = ringWith(CAUSAL, CAUSAL, CAUSAL);
        putAll(nodes, 1);
        nodes.node(3).kill();
        for (int millis = 0; millis < 20; millis++) {
            nodes.world.after(
                    Duration.ofMillis(millis), () -> nodes.keyspace(2).put(bytes("k1"), bytes("during the drop")));
        }
        nodes.await(nodes.annulus(1).dropKeyspace(NAME, Set.of(nodes.id(3))));
        nodes.await(nodes.annulus(1).reuseKeyspace(NAME));

        edit(nodes, THREE, 3, 1, 2);
        nodes.untilAll(
                "the new definition",
                node -> nodes.at(node).serves()
                        && nodes.keyspace(node).settings().linearizable());

        assertTrue(nodes.at(3).startFailure().isEmpty());
        assertTrue(nodes.await(nodes.keyspace(3).get(bytes("k1"))).value().isEmpty());
        putAll(nodes, 3);
        assertAllPresent(nodes);
        assertEquals(List.of(), withProblems(nodes));
    }

    @Test
    void aSoleMemberOnACopySaysHowToApplyAnEdit() {
        nodes = ringWith("copies=1");
        nodes.seconds(3);
        nodes.node(1).stop();
        assertTrue(nodes.node(1).store().move());
        edit(nodes, "copies=1 feed=true", 1);
        nodes.seconds(3);

        assertTrue(
                nodes.problems(1, "definition").stream().anyMatch(problem -> problem.contains("'latest'")),
                nodes.problems(1, "definition")::toString);

        nodes.node(1).stop();
        nodes.node(1).store().declareLatest();
        nodes.node(1).restart();
        nodes.seconds(5);
        assertEquals(List.of(), nodes.problems(1, "definition"));
    }

    @Test
    void theModeOfAKeyspaceWithDataStaysEvenIfAllFilesAgree() {
        nodes = ringWith(CAUSAL, CAUSAL, CAUSAL);
        putAll(nodes, 1);

        edit(nodes, THREE, 1, 2, 3);
        nodes.seconds(15);

        assertEquals(List.of(1, 2, 3), withProblems(nodes));
        assertEquals("causal", nodes.keyspace(2).settings().mode().text());
        assertAllPresent(nodes);
    }

    @Test
    void aFeedBeginsOnAllNodesOnceAllFilesHaveIt() {
        nodes = ringWith(CAUSAL, CAUSAL, CAUSAL);
        edit(nodes, "feed=true", 1, 2);
        Keyspace handle = nodes.keyspace(1);
        assertThrows(IllegalArgumentException.class, () -> handle.changes(FeedCursor.now()));

        edit(nodes, "feed=true", 3);
        nodes.untilAll(
                "the new definition",
                node -> nodes.problems(node, "definition").isEmpty()
                        && nodes.at(node).serves());

        FeedCursor cursor = nodes.await(handle.changes(FeedCursor.now())).next();
        nodes.await(nodes.keyspace(2).put(bytes("k"), bytes("v"), WriteOptions.all()));
        assertEquals(1, nodes.await(handle.changes(cursor)).items().size());
    }

    @Test
    void anEditDuringAFullStopFollowsTheAdoption() {
        nodes = ringWith(ONE, ONE, ONE);
        putAll(nodes, 1);

        nodes.all().forEach(i -> recordCopies(i, 1));

        upgradeFromLevelTwo(THREE, THREE, THREE);

        assertAllPresent(nodes);
        awaitCopies(3);
        nodes.node(1).kill();
        assertAllPresent(nodes);
        assertEquals(List.of(), withProblems(nodes));
    }

    @Test
    void anEditStillFollowsTheAdoptionAfterARestartBeforeTheRaise() {
        nodes = ringWith(ONE, ONE, ONE);
        putAll(nodes, 1);
        nodes.all().forEach(i -> recordCopies(i, 1));
        nodes.stopAtLevel(2);

        nodes.all().forEach(i -> {
            nodes.at(i).configure(JobsKeyspace.wiring(THREE), Upkeep.USUAL);
            nodes.node(i).restart();
            nodes.seconds(2);
            recordCopies(i, 3);
            nodes.node(i).stop();
        });
        nodes.start(1, 2, 3);

        awaitCopies(3);
        assertAllPresent(nodes);
    }

    @Test
    void aFileOfAnotherModeDoesNotKeepItsNodeFromTheRaise() {
        String latest = "mode=last-write-wins copies=1";
        nodes = ringWith(latest, latest, latest);
        putAll(nodes, 1);
        byte[] used = HistoryCodec.encode(Map.of("definition/" + NAME, "0;last-write-wins 1 1 1  false 0"));
        nodes.<String>call(1, done -> nodes.node(1).storage().system().write("used-definitions", used, done));

        upgradeFromLevelTwo("copies=1", latest, latest);

        assertEquals(KeyspaceMode.LAST_WRITE_WINS, nodes.keyspace(1).settings().mode());
        assertAllPresent(nodes);
    }

    @Test
    void theUpgradeAdoptsTheCommonValuesAndStreamsWhatTheOddNodeWrote() {
        String one = "mode=last-write-wins copies=1";
        String three = "mode=last-write-wins copies=3";
        nodes = ringWith(one, one, one);
        putAll(nodes, 1);
        byte[] used = HistoryCodec.encode(Map.of("definition/" + NAME, "0;last-write-wins 3 2 2  false 0"));
        List.of(2, 3)
                .forEach(i -> nodes.<String>call(
                        i, done -> nodes.node(i).storage().system().write("used-definitions", used, done)));

        upgradeFromLevelTwo(one, three, three);
        nodes.untilAll(
                "the new definition",
                node -> nodes.ring(node).alteredQuorum(NAME).isPresent());

        assertEquals(
                KeyspaceSettings.of(NAME, KeyspaceMode.LAST_WRITE_WINS, 3),
                nodes.keyspace(1).settings());
        assertEquals(List.of(1), withProblems(nodes));
        nodes.node(1).kill();
        assertAllPresent(nodes);
    }

    @Test
    void aNodeWithRecordsOfAnotherModeDoesNotServeThemAfterTheUpgrade() {
        String latest = "mode=last-write-wins copies=1";
        nodes = ringWith(latest, "", "");
        byte[] own = IntStream.range(0, 100)
                .mapToObj(i -> bytes("own" + i))
                .filter(key -> nodes.owners(key).equals(List.of(1)))
                .findFirst()
                .orElseThrow();
        nodes.await(nodes.keyspace(1).put(own, own));
        byte[] used = HistoryCodec.encode(Map.of("definition/" + NAME, "0;causal 1 1 1  false 0"));
        List.of(2, 3)
                .forEach(i -> nodes.<String>call(
                        i, done -> nodes.node(i).storage().system().write("used-definitions", used, done)));

        upgradeFromLevelTwo(latest, "copies=1", "copies=1");
        nodes.seconds(10);

        assertTrue(nodes.problems(1, "definition").get(0).contains("this node has records of mode last-write-wins"));
        nodes.await(nodes.annulus(2).truncate(NAME));
        awaitReady(nodes);
        putAll(nodes, 1);
        assertAllPresent(nodes);
    }

    /** As a node does when it opens the file. */
    private void recordCopies(int node, int copies) {
        String majority = Integer.toString(copies / 2 + 1);
        byte[] recorded = HistoryCodec.encode(Map.of(
                "jobs/mode",
                "linearizable",
                "jobs/copies",
                Integer.toString(copies),
                "jobs/reads",
                majority,
                "jobs/writes",
                majority));
        nodes.<String>call(
                node, done -> nodes.node(node).storage().system().write("keyspace-settings", recorded, done));
    }

    /** Restarts all nodes with these files, on a stored ring without definitions. */
    private void upgradeFromLevelTwo(String... files) {
        nodes.stopAtLevel(2);
        nodes.all().forEach(i -> {
            nodes.at(i).configure(JobsKeyspace.wiring(files[i - 1]), Upkeep.USUAL);
            nodes.node(i).restart();
        });
        nodes.until(() -> nodes.at(3).serves());
        nodes.seconds(1);
    }
}
