package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Guarantee;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.message.Verb;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.storage.TableFigures;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.storage.testkit.LsmStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Repair from the journal of changed keys, on whole nodes. Anti-entropy is off unless a test needs it. */
class JournalRepairTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final byte[] KEY = ScaleWorld.key(1);

    @ParameterizedTest
    @EnumSource(StoreKind.class)
    void aWriteWhoseCoordinatorDiedReachesTheThirdOwnerWithoutARead(StoreKind kind) {
        ScaleWorld store = cluster(kind);
        missOnTheThird(store);
        store.node(0).crash();

        store.world.runFor(Duration.ofSeconds(15));

        assertTrue(store.holds(2, KEY));
    }

    @Test
    void theJournalSurvivesAPowerCutOfAllOwners() {
        ScaleWorld store = cluster(StoreKind.LSM);
        missOnTheThird(store);
        store.nodes.forEach(node -> node.node().crash());
        store.node(1).restart();
        store.node(2).restart();

        store.world.runFor(Duration.ofSeconds(30));

        assertTrue(store.holds(2, KEY));
    }

    @Test
    void writesWhoseConfirmationsAreLostCostOnlyTheirHashes() {
        ScaleWorld store = cluster(StoreKind.MAP);
        WireBytes wire = new WireBytes();
        store.world
                .network()
                .deliverOnly((from, message) -> message.verb() != Verb.WRITES_CONFIRMED && wire.count(message));

        store.each(2_000, i -> store.keyspace((int) (i % 3)).put(ScaleWorld.key(i % 500), new byte[1_000]));
        store.world.runFor(Duration.ofMinutes(1));

        long bytesPerWrite = wire.of(Verb.JOURNAL_OFFER::equals) / 2_000;
        // The coordinator needs no message to drop its own entry.
        assertTrue(bytesPerWrite >= 4 * 16 && bytesPerWrite < 4 * 18, wire::toString);
    }

    @Test
    void anOwnerThatIsUpAndTakesNoRepairsIsReportedUntilItDoes() {
        ScaleWorld store = cluster(StoreKind.MAP);
        missOnTheThird(store);
        store.world
                .network()
                .deliverOnly(
                        (from, message) -> message.verb() != Verb.JOURNAL_REPLY && message.verb() != Verb.HINT_OFFER);
        BooleanSupplier isReported = () -> store.annulus(1).problems().stream()
                .anyMatch(problem -> problem.startsWith("The journal has repaired no writes"));

        store.world.runFor(Duration.ofMinutes(31));
        assertTrue(isReported.getAsBoolean());

        store.world.network().deliverOnly((from, message) -> true);
        assertTrue(store.until(Duration.ofMinutes(1), () -> !isReported.getAsBoolean()));
    }

    @Test
    void theJournalGivesItsDiskSpaceBack() {
        ScaleWorld store = cluster(StoreKind.LSM);
        store.world.network().deliverOnly((from, message) -> message.verb() != Verb.WRITES_CONFIRMED);
        store.each(5_000, i -> store.keyspace(0).put(ScaleWorld.key(i), new byte[8]));

        store.world.runFor(Duration.ofMinutes(2));

        TableFigures journal = store.node(1).storage().figures().tables().stream()
                .filter(table -> table.name().equals("_journal"))
                .findFirst()
                .orElseThrow();
        assertTrue(journal.userBytes() > 100_000 && journal.liveBytes() < 2_000, journal::toString);
    }

    @Test
    void aCorruptJournalIsDroppedAndGoesOn() throws IOException {
        ScaleWorld store = cluster(StoreKind.LSM);
        store.node(2).stop();
        store.each(1_000, i -> store.keyspace(0).put(ScaleWorld.key(i + 2), new byte[8]));
        store.world.runFor(Duration.ofSeconds(20));
        store.node(1).stop();
        LsmStore disk = (LsmStore) store.node(1).store();
        disk.files().powerOn();
        for (Map.Entry<String, byte[]> file : disk.files().contents().entrySet()) {
            if (disk.isInternal(file.getKey())) {
                disk.files().flip(file.getKey(), file.getValue().length / 3, 2);
            }
        }
        store.node(1).restart();
        store.node(2).restart();
        store.awaitUp();
        store.world.runFor(Duration.ofMinutes(1));
        assertEquals(List.of(), store.annulus(1).diagnose());

        missOnTheThird(store);
        store.node(0).crash();
        store.world.runFor(Duration.ofSeconds(15));

        assertTrue(store.holds(2, KEY));
    }

    @Test
    void anOwnerThatOutstayedItsHintsCatchesUpBeforeItServesReads() {
        LongAbsence.Outcome outcome = new LongAbsence(1_000, 1L << 30).run(SEED);

        assertEquals(0, outcome.missing() + outcome.staleReads(), outcome::toString);
        // At a thousandth of the rate, the offers that are repeated each second weigh more.
        assertTrue(outcome.traffic() <= 1.25, outcome::toString);
    }

    @Test
    void anOwnerThatOutstayedTheJournalCatchesUpByAntiEntropy() {
        LongAbsence.Outcome outcome = new LongAbsence(1_000, 1L << 24).run(SEED);

        assertEquals(0, outcome.missing() + outcome.staleReads(), outcome::toString);
    }

    @Test
    void anOwnerThatIsCatchingUpSaysSoAndServesAQuorumThatNeedsIt() {
        ScaleWorld store = new ScaleWorld(
                SEED,
                3,
                StoreKind.MAP,
                ScaleWorld.configured(
                        KeyspaceMode.LAST_WRITE_WINS,
                        Map.of("max.optional.hint.bytes", "1048576", "hint.bytes.per.second", "10000")));
        store.node(2).stop();
        store.each(3_000, i -> store.keyspace(0).put(ScaleWorld.key(i), new byte[1_000]));
        store.world.runFor(Duration.ofMinutes(2));
        store.node(2).restart();
        store.awaitUp();
        store.node(0).stop();
        store.world.runFor(Duration.ofSeconds(10));

        assertTrue(store.annulus(2).diagnose().stream()
                .anyMatch(problem -> problem.kind().equals("catching-up")));
        ReadResult result = store.await(store.keyspace(2).get(ScaleWorld.key(2_999), ReadOptions.quorum()));
        assertEquals(1, result.values().size());
        assertEquals(Guarantee.OVERLAP, result.receipt().guarantee());
    }

    private static ScaleWorld cluster(StoreKind kind) {
        return new ScaleWorld(
                SEED, 3, kind, ScaleWorld.configured(KeyspaceMode.CAUSAL, Map.of("compare.seconds", "0")));
    }

    private static void missOnTheThird(ScaleWorld store) {
        Cancellable cut = store.world.network().cut(store.node(0), store.node(2));
        store.await(store.keyspace(0).put(KEY, new byte[8]));
        store.world.runFor(Duration.ofMillis(10));
        assertFalse(store.holds(2, KEY));
        cut.cancel();
    }
}
