package io.annulus.itests.scenario.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.scale.PurgeBesideDeadMember;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A purge does not wait for a member that owns nothing of a key, even though that member may hold a hint. */
@Tag("slow")
class OldHintsTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final TombstoneConfig PERIODS = new TombstoneConfig(60_000, 12_000, 30_000);
    private static final int STAND_IN = 5;

    private SimulatedRing store;
    private byte[] deleted;
    private byte[] undelivered;

    @Test
    @Tag("thorough")
    void aDeadMemberHoldsBackOnlyItsOwnArcs() {
        Figure figure = new PurgeBesideDeadMember(200).measure(SEED, 1).get(0);
        assertTrue(figure.reached(), figure.toString());
    }

    @ParameterizedTest
    @EnumSource(
            value = KeyspaceMode.class,
            names = {"CAUSAL", "LAST_WRITE_WINS"})
    void hintsThatThePurgePassedAreHeldBackUntilTheyAreReplayed(KeyspaceMode mode) {
        purgePastTheStandIn(mode);
        store.powerCycle(STAND_IN);
        store.seconds(5);
        assertTrue(isReported(), "they outlast a restart");

        release(true);

        assertTrue(isPresent(undelivered));
    }

    @Test
    void droppingThemKeepsTheDelete() {
        purgePastTheStandIn(KeyspaceMode.LAST_WRITE_WINS);

        release(false);

        assertFalse(isPresent(deleted));
    }

    @Test
    void anOldHintThatNoPurgePassedIsReplayed() {
        writeOnlyToTheStandIn(KeyspaceMode.CAUSAL);
        returnAfterFiveMinutes();

        assertTrue(isPresent(undelivered));
        assertFalse(isReported());
    }

    private void purgePastTheStandIn(KeyspaceMode mode) {
        Context written = writeOnlyToTheStandIn(mode);
        store.await(store.keyspace(1).delete(deleted, WriteOptions.all().withContext(written)));
        returnAfterFiveMinutes();

        assertFalse(store.holds(store.owners(deleted).get(0), deleted), "the tombstone was purged");
        assertFalse(isPresent(deleted));
        assertEquals(0, store.annulus(STAND_IN).status().hints().records());
        assertTrue(isReported());
    }

    /** Returns the context of the key that will be deleted. */
    private Context writeOnlyToTheStandIn(KeyspaceMode mode) {
        store = SimulatedRing.of(5)
                .mode(mode)
                .storage(StoreKind.LSM::useIn)
                .tombstones(PERIODS)
                .start();
        List<byte[]> keys = LongStream.range(0, 100)
                .mapToObj(TestData::key)
                .filter(key -> !store.owners(key).contains(STAND_IN))
                .toList();
        deleted = keys.get(0);
        undelivered = keys.get(1);
        store.seconds(5);
        store.isolate(STAND_IN);
        store.seconds(10);
        WriteOptions sloppy = WriteOptions.acks(1).withSloppy(true);
        store.await(store.keyspace(STAND_IN).put(undelivered, new byte[1], sloppy));
        Context written = store.await(store.keyspace(STAND_IN).put(deleted, new byte[1], sloppy))
                .context();
        store.node(STAND_IN).crash();
        store.world.network().heal();
        store.seconds(1);
        return written;
    }

    private void returnAfterFiveMinutes() {
        store.world.runFor(Duration.ofMinutes(5));
        store.restart(STAND_IN);
        store.seconds(20);
    }

    private void release(boolean replay) {
        store.annulus(STAND_IN).releaseHeldHints(replay);
        assertTrue(store.within(Duration.ofSeconds(20), () -> !isReported()));
    }

    private boolean isReported() {
        return store.annulus(STAND_IN).problems().stream().anyMatch(problem -> problem.contains("kv:hints --held"));
    }

    private boolean isPresent(byte[] key) {
        return store.await(store.keyspace(1).get(key, ReadOptions.all()))
                .value()
                .isPresent();
    }
}
