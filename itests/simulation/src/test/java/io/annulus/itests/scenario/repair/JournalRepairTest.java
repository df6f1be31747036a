package io.annulus.itests.scenario.repair;

import static io.annulus.rig.sim.TestData.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Guarantee;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.itests.scale.LongAbsence;
import io.annulus.itests.scale.WireBytes;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.message.Verb;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.storage.TableFigures;
import io.annulus.storage.testkit.LsmStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Repair from the journal of changed keys, on whole nodes. Anti-entropy is off unless a test needs it. */
@Tag("slow")
class JournalRepairTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final byte[] KEY = key(1);

    @ParameterizedTest
    @EnumSource(StoreKind.class)
    void aWriteWhoseCoordinatorDiedReachesTheThirdOwnerWithoutARead(StoreKind kind) {
        SimulatedRing store = cluster(kind);
        missOnTheThird(store);
        store.node(1).crash();

        store.seconds(15);

        assertTrue(store.holds(3, KEY));
    }

    @Test
    void theJournalSurvivesAPowerCutOfAllOwners() {
        SimulatedRing store = cluster(StoreKind.LSM);
        missOnTheThird(store);
        store.nodes().forEach(node -> node.node().crash());
        store.node(2).restart();
        store.node(3).restart();

        store.seconds(30);

        assertTrue(store.holds(3, KEY));
    }

    @Test
    void writesWhoseConfirmationsAreLostCostOnlyTheirHashes() {
        SimulatedRing store = cluster(StoreKind.MAP);
        WireBytes wire = new WireBytes();
        store.world
                .network()
                .deliverOnly((from, message) -> message.verb() != Verb.WRITES_CONFIRMED && wire.count(message));

        store.each(2_000, i -> store.keyspace(1 + (int) (i % 3)).put(key(i % 500), new byte[1_000]));
        store.world.runFor(Duration.ofMinutes(1));

        long bytesPerWrite = wire.of(Verb.JOURNAL_OFFER::equals) / 2_000;
        // The coordinator needs no message to drop its own entry.
        assertTrue(bytesPerWrite >= 4 * 16 && bytesPerWrite < 4 * 18, wire::toString);
    }

    @Test
    void anOwnerThatIsUpAndTakesNoRepairsIsReportedUntilItDoes() {
        SimulatedRing store = cluster(StoreKind.MAP);
        missOnTheThird(store);
        store.drop(Verb.JOURNAL_REPLY, Verb.HINT_OFFER);
        BooleanSupplier isReported = () -> store.annulus(2).problems().stream()
                .anyMatch(problem -> problem.startsWith("The journal has repaired no writes"));

        store.world.runFor(Duration.ofMinutes(31));
        assertTrue(isReported.getAsBoolean());

        store.deliverAll();
        assertTrue(store.within(Duration.ofMinutes(1), () -> !isReported.getAsBoolean()));
    }

    @Test
    void theJournalGivesItsDiskSpaceBack() {
        SimulatedRing store = cluster(StoreKind.LSM);
        store.drop(Verb.WRITES_CONFIRMED);
        store.each(5_000, i -> store.keyspace(1).put(key(i), new byte[8]));

        store.world.runFor(Duration.ofMinutes(2));

        TableFigures journal = store.node(2).storage().figures().tables().stream()
                .filter(table -> table.name().equals("_journal"))
                .findFirst()
                .orElseThrow();
        assertTrue(journal.userBytes() > 100_000 && journal.liveBytes() < 2_000, journal::toString);
    }

    @Test
    void aCorruptJournalIsDroppedAndGoesOn() throws IOException {
        SimulatedRing store = cluster(StoreKind.LSM);
        store.node(3).stop();
        store.each(1_000, i -> store.keyspace(1).put(key(i + 2), new byte[8]));
        store.seconds(20);
        store.node(2).stop();
        LsmStore disk = (LsmStore) store.node(2).store();
        disk.files().powerOn();
        for (Map.Entry<String, byte[]> file : disk.files().contents().entrySet()) {
            if (disk.isInternal(file.getKey())) {
                disk.files().flip(file.getKey(), file.getValue().length / 3, 2);
            }
        }
        store.node(2).restart();
        store.node(3).restart();
        store.awaitAllUp();
        store.world.runFor(Duration.ofMinutes(1));
        assertEquals(List.of(), store.annulus(2).diagnose());

        missOnTheThird(store);
        store.node(1).crash();
        store.seconds(15);

        assertTrue(store.holds(3, KEY));
    }

    @Test
    @Tag("thorough")
    void anOwnerThatOutstayedItsHintsCatchesUpBeforeItServesReads() {
        LongAbsence.Outcome outcome = new LongAbsence(1_000, 1L << 30).run(SEED);

        assertEquals(0, outcome.missing() + outcome.staleReads(), outcome::toString);
        // At a thousandth of the rate, the offers that are repeated each second weigh more.
        assertTrue(outcome.traffic() <= 1.25, outcome::toString);
    }

    @Test
    @Tag("thorough")
    void anOwnerThatOutstayedTheJournalCatchesUpByAntiEntropy() {
        LongAbsence.Outcome outcome = new LongAbsence(1_000, 1L << 24).run(SEED);

        assertEquals(0, outcome.missing() + outcome.staleReads(), outcome::toString);
    }

    @Test
    void anOwnerThatIsCatchingUpSaysSoAndServesAQuorumThatNeedsIt() {
        SimulatedRing store = SimulatedRing.of(3)
                .mode(KeyspaceMode.LAST_WRITE_WINS)
                .set("max.optional.hint.bytes", "1048576")
                .set("hint.bytes.per.second", "10000")
                .start();
        store.node(3).stop();
        store.each(3_000, i -> store.keyspace(1).put(key(i), new byte[1_000]));
        store.world.runFor(Duration.ofMinutes(2));
        store.restart(3);
        store.node(1).stop();
        store.seconds(10);

        assertTrue(store.hasProblem(3, "catching-up"));
        ReadResult result = store.await(store.keyspace(3).get(key(2_999), ReadOptions.quorum()));
        assertEquals(1, result.values().size());
        assertEquals(Guarantee.OVERLAP, result.receipt().guarantee());
    }

    private static SimulatedRing cluster(StoreKind kind) {
        return SimulatedRing.of(3)
                .storage(kind::useIn)
                .set("compare.seconds", "0")
                .start();
    }

    private static void missOnTheThird(SimulatedRing store) {
        Cancellable cut = store.world.network().cut(store.node(1), store.node(3));
        store.await(store.keyspace(1).put(KEY, new byte[8]));
        store.world.runFor(Duration.ofMillis(10));
        assertFalse(store.holds(3, KEY));
        cut.cancel();
    }
}
