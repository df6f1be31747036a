package io.annulus.itests.scenario.purge;

import static io.annulus.rig.sim.TestData.bytes;
import static io.annulus.rig.sim.TestData.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Expiry;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.api.bulk.Records;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.api.version.Dot;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import io.annulus.spi.message.CopyRequest;
import io.annulus.spi.message.JournalOffer;
import io.annulus.spi.message.ReadRequest;
import io.annulus.spi.message.ScanRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.message.WriteRequest;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.version.Stamp;
import io.annulus.spi.version.Versioned;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No holder that a purge did not wait for brings a deleted value back, and none loses a write. Node {@link #X} is that holder. */
@Tag("slow")
class StaleHoldersTest {
    private static final TombstoneConfig PERIODS = new TombstoneConfig(60_000, 6_000, 30_000);
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int X = 3;
    private static final List<byte[]> KEYS =
            LongStream.range(0, 40).mapToObj(TestData::key).toList();

    private enum Mode {
        CAUSAL,
        LAST_WRITE_WINS,
        LINEARIZABLE
    }

    private SimulatedRing store;
    private Mode mode;

    @ParameterizedTest
    @EnumSource(Mode.class)
    void aReturningOwnerNeitherVotesWithItsLeftoversNorKeepsThem(Mode any) {
        start(any, 3);
        RingMember added = store.addSpares(1);
        store.drop(Verb.HANDOVER_REQUEST);
        store.change(new RingChange.Join(added));
        List<byte[]> given = keysWhere(false);
        store.node(X).crash();
        deleteAndPurge(given);

        // X cannot finish its sweep.
        store.world
                .network()
                .deliverOnly((from, message) -> !from.node().equals(store.id(X))
                        || !(message instanceof ReadRequest || message instanceof ScanRequest));
        store.commit(new RingChange.Leave(added.node()));
        store.restart(X);
        given.forEach(key ->
                assertEquals(List.of(), store.read(mode == Mode.LINEARIZABLE ? X : 1, key, ReadOptions.defaults())));
        List<byte[]> rewritten = given.subList(0, given.size() / 2);
        rewritten.forEach(key -> store.put(1, key, "new", WriteOptions.defaults()));
        store.deliverAll();
        store.awaitSettled();

        given.forEach(key -> assertEquals(rewritten.contains(key) ? List.of("new") : List.of(), readEverywhere(key)));
        assertEquals(mode != Mode.LINEARIZABLE, store.hasProblem(X, Problem.HINTS));
    }

    @ParameterizedTest
    @EnumSource(names = {"CAUSAL", "LAST_WRITE_WINS"})
    void aNodeThatWasRemovedWhileCutOffJoinsAgain(Mode any) {
        start(any, 4);
        List<byte[]> owned = keysWhere(true);
        byte[] onlyThere = owned.get(0);
        byte[] writtenLate = owned.get(1);
        store.isolate(X);
        store.seconds(5);
        delete(onlyThere);
        remove();
        deleteAndPurge(owned.subList(1, owned.size()));
        store.put(X, writtenLate, "late", WriteOptions.acks(1));

        assertTrue(store.hasProblem(X, "outdated"));
        assertInstanceOf(
                UnavailableException.class, store.failure(store.keyspace(X).get(owned.get(2), ReadOptions.one())));

        store.world.network().heal();
        store.until(() -> standing() == Standing.CLIENT);
        store.change(store.joining(X));
        store.seconds(5);

        owned.forEach(key -> assertEquals(key == writtenLate ? List.of("late") : List.of(), readEverywhere(key)));
        assertFalse(store.hasProblem(X, "outdated"));
    }

    @Test
    void aTruncationDuringAHandoverEndsItsRecords() {
        start(Mode.CAUSAL, 4);
        List<byte[]> owned = keysWhere(true);
        store.node(X).crash();
        store.seconds(5);
        remove();
        deleteAndPurge(owned);
        // X waits for one member's purge times after it has read the records.
        AtomicBoolean isAsked = new AtomicBoolean();
        store.world.network().deliverOnly((from, message) -> {
            isAsked.compareAndSet(
                    false, message.verb() == Verb.PURGED_REQUEST && from.node().equals(store.id(X)));
            return !from.node().equals(store.id(2)) || message.verb() != Verb.PURGED_REPLY;
        });
        store.node(X).restart();
        assertTrue(store.world.runUntil(isAsked::get, LIMIT));

        store.await(store.annulus(1).truncate(SimulatedRing.KEYSPACE));
        store.seconds(20);
        store.annulus(X).releaseHeldHints(true);
        store.seconds(20);

        owned.forEach(key -> assertEquals(List.of(), readEverywhere(key)));
    }

    @Test
    void aYoungSiblingIsDeliveredAndItsOldOneIsHeld() {
        start(Mode.CAUSAL, 4);
        byte[] key = keysWhere(true).get(0);
        missTheDeleteAndThePurge(key, () -> store.isolate(X));
        store.put(X, key, "young", beside(1));

        store.world.network().heal();
        store.until(() -> store.hasProblem(X, Problem.HINTS));
        store.seconds(10);
        assertEquals(List.of("young"), readEverywhere(key));

        store.annulus(X).releaseHeldHints(true);
        store.until(() -> !store.hasProblem(X, Problem.HINTS));
        assertEquals(List.of("old", "young"), readEverywhere(key));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriteOfARemovedNodeDoesNotCarryAnOldSiblingIntoTheNewRing(boolean isPlain) {
        start(Mode.CAUSAL, 4);
        byte[] key = keysWhere(true).get(0);
        missTheDeleteAndThePurge(key, () -> store.node(X).pause(LIMIT));

        store.keyspace(X).put(key, bytes("young"), isPlain ? WriteOptions.defaults() : beside(2));
        store.node(X).resume();
        store.seconds(30);

        assertEquals(List.of("young"), readEverywhere(key));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredOrRolledBackNodeIsReadmittedWithoutDeletedValues(boolean isRolledBack) {
        start(Mode.CAUSAL, 3);
        store.node(X).store().backUp();
        List<byte[]> deleted = KEYS.subList(0, 20);
        deleteAndPurge(deleted);
        store.node(X).crash();
        if (isRolledBack) {
            store.node(X).store().rollBack();
        } else {
            assertTrue(store.node(X).restore());
        }
        store.restart(X);
        store.until(() -> standing() == Standing.AMNESIAC);

        store.put(X, deleted.get(0), "new", WriteOptions.defaults());
        deleted.subList(1, 10).forEach(key -> assertEquals(List.of(), store.read(X, key, ReadOptions.one())));
        store.change(store.readmitting(X));

        assertEquals(List.of("new"), readEverywhere(deleted.get(0)));
        deleted.subList(1, 20).forEach(key -> assertEquals(List.of(), readEverywhere(key)));
        KEYS.subList(20, 40).forEach(key -> assertEquals(List.of("old"), readEverywhere(key)));
        assertEquals(20, store.annulus(X).heldHints().records());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterWriteOfTheHolderDoesNotReplaceItsOwnHeldWrite(boolean hasYoungSibling) {
        start(Mode.CAUSAL, 3);
        byte[] key = KEYS.stream()
                .filter(each -> store.owners(each).get(0) == X)
                .findFirst()
                .orElseThrow();
        store.node(X).store().backUp();
        store.node(X).crash();
        assertTrue(store.node(X).restore());
        store.restart(X);
        store.until(() -> standing() == Standing.AMNESIAC);
        store.drop(Verb.COPY_REQUEST, Verb.JOURNAL_OFFER);
        store.await(store.keyspace(X).firstOwners(1).put(key, bytes("held"), beside(1)));
        store.seconds(PERIODS.keepMillis() / 1_000);
        if (hasYoungSibling) {
            store.put(1, key, "young", beside(3));
        }
        store.commit(store.readmitting(X));
        store.until(() -> !stored(X, key).contains("held"));
        store.seconds(2);

        store.put(X, key, "later", beside(2));
        store.deliverAll();
        store.awaitSettled();
        store.annulus(X).releaseHeldHints(true);
        store.until(() -> !store.hasProblem(X, Problem.HINTS));

        assertEquals(List.of("held", "later", "old", "young").subList(0, hasYoungSibling ? 4 : 3), readEverywhere(key));
    }

    @Test
    void aClusterThatIsRestoredFromAnOldSnapshotKeepsEverything() {
        start(Mode.CAUSAL, 4);
        store.backUp();
        deleteAndPurge(KEYS);
        store.restoreAll();
        store.awaitAllUp();

        store.change(new RingChange.Leave(store.id(4)));
        store.seconds(5);

        KEYS.forEach(key -> assertEquals(List.of("old"), readEverywhere(key)));
        store.all().forEach(i -> assertFalse(store.hasProblem(i, Problem.HINTS) || store.hasProblem(i, "outdated")));
    }

    @Test
    void aHintInAnEarlierSnapshotDoesNotOutliveThePurgeInLaterOnes() {
        start(Mode.CAUSAL, 4);
        byte[] key = keysWhere(false).get(0);
        store.isolate(X);
        store.seconds(5);
        store.put(X, key, "hinted", WriteOptions.acks(1).withSloppy(true));
        store.drop(Verb.HINT_OFFER);
        store.world.network().heal();
        store.seconds(PERIODS.idleMillis() / 1_000 + 5);
        store.node(X).store().backUp();
        store.deliverAll();
        store.until(() -> readEverywhere(key).contains("hinted"));
        deleteAndPurge(List.of(key));
        List.of(1, 2, 4).forEach(i -> store.node(i).store().backUp());

        store.restoreAll();
        store.awaitAllUp();
        store.until(() -> store.hasProblem(X, Problem.HINTS));

        assertEquals(List.of(), readEverywhere(key));
    }

    @Test
    void aRollbackIsDetectedAlthoughTheNodeOnlyConfirmedTombstones() {
        start(Mode.CAUSAL, 3);
        store.seconds(5);
        store.node(X).store().backUp();
        store.isolate(X);
        store.seconds(5);
        byte[] key = KEYS.get(0);
        store.drop(Verb.HINT_OFFER);
        delete(key);
        store.world.network().heal();
        store.until(() -> stored(X, key).isEmpty());
        store.awaitPurge(key);
        store.node(X).crash();
        store.node(X).store().rollBack();
        store.node(X).restart();
        store.seconds(5);

        assertEquals(Standing.AMNESIAC, standing());
    }

    @Test
    void theLastMemberOfAnOldRingServesOnceTheOthersAreDeclaredDead() {
        start(Mode.CAUSAL, 3);
        store.node(2).crash();
        store.node(3).crash();
        store.until(() -> store.hasProblem(1, "outdated"));

        store.await(store.topology(1).recover(store.await(store.topology(1).planRecovery())));
        store.until(() -> !store.hasProblem(1, "outdated"));

        assertEquals(List.of("old"), store.read(1, KEYS.get(0), ReadOptions.one()));
    }

    @Test
    void aHandoverBringsAnOldWriteToAllOwnersOrHoldsIt() {
        start(Mode.CAUSAL, 3);
        RingMember added = store.addSpares(1);
        store.drop(Verb.HANDOVER_REQUEST);
        store.change(new RingChange.Join(added));
        byte[] known = keysWhere(false).get(0);
        byte[] unknown = keysWhere(false).get(1);
        plant(X, known);
        plant(1, known);
        plant(X, unknown);
        store.seconds(PERIODS.keepMillis() / 1_000);

        store.deliverAll();
        store.until(() -> !store.holds(X, known) && !store.holds(X, unknown));

        store.owners(known).forEach(owner -> assertEquals(List.of("old", "planted"), stored(owner, known)));
        assertEquals(List.of("old"), readEverywhere(unknown));
        store.until(() -> store.hasProblem(X, Problem.HINTS));
        store.annulus(X).releaseHeldHints(true);
        store.until(() -> !store.hasProblem(X, Problem.HINTS));
        assertEquals(List.of("old", "planted"), readEverywhere(unknown));
    }

    @Test
    void theRepairOfACorruptRangeHoldsAnOldWriteThatOnlyItHas() {
        start(Mode.CAUSAL, 3);
        byte[] key = KEYS.get(0);
        plant(X, key);
        store.seconds(PERIODS.idleMillis() / 1_000 + 5);

        store.node(X).disk().corrupt(Token.of(key), bytes("beside"));
        store.until(() -> store.hasProblem(X, Problem.HINTS) && !store.hasProblem(X, Problem.CORRUPTION));

        // The repair hides the record if it is older than the corruption, so only the held copy is sure to last.
        assertTrue(store.annulus(X).heldHints().records() > 0);
        store.annulus(X).releaseHeldHints(true);
        store.until(() -> !store.hasProblem(X, Problem.HINTS));
        assertEquals(List.of("old", "planted"), readEverywhere(key));
    }

    @Test
    void recordsOfAKnownAgeAreJoinedOnlyWhileTheirDeletesAreRemembered() {
        start(Mode.CAUSAL, 3);
        byte[] key = KEYS.get(0);
        long asOf = store.node(1).clock().millis();
        List<Map.Entry<byte[], byte[]>> exported =
                List.of(Map.entry(key, store.table(1).read(key).orElseThrow()));
        Records records = store.keyspace(2).records();
        assertEquals(
                Optional.empty(),
                store.await(records.join(exported, asOf)).get(0).failure());
        deleteAndPurge(List.of(key));

        assertInstanceOf(
                LimitExceededException.class,
                store.await(records.join(exported, asOf)).get(0).failure().orElseThrow());
        assertEquals(List.of(), readEverywhere(key));
    }

    @ParameterizedTest
    @CsvSource({"CAUSAL, false", "LAST_WRITE_WINS, false", "LAST_WRITE_WINS, true"})
    void aDeleteWithAnOldWriteIdIsRememberedForAsLongAsAnyOther(Mode any, boolean isExpiredPut) {
        start(any, 3);
        byte[] key = KEYS.get(0);
        WriteOptions options = (any == Mode.CAUSAL
                        ? WriteOptions.replacing(
                                store.await(store.keyspace(1).get(key)).context())
                        : WriteOptions.defaults())
                .withWriteId(store.keyspace(1).newWriteId(key));
        store.seconds(27);
        long asOf = store.node(1).clock().millis();
        byte[] exported = store.table(1).read(key).orElseThrow();
        store.await(
                isExpiredPut
                        ? store.keyspace(1)
                                .withExpiry(Expiry.at(Instant.ofEpochMilli(asOf - 26_000)))
                                .put(key, bytes("expired"), options)
                        : store.keyspace(1).delete(key, options));
        store.seconds(58);

        store.await(store.keyspace(2).records().join(List.of(Map.entry(key, exported)), asOf))
                .get(0)
                .orElseThrow();
        assertEquals(List.of(), store.read(1, key, ReadOptions.all()));
        store.awaitPurge(key);
    }

    private static WriteOptions beside(int acks) {
        return WriteOptions.acks(acks).withContext(Context.NONE);
    }

    private void start(Mode chosen, int size) {
        mode = chosen;
        KeyspaceSettings settings = mode == Mode.LINEARIZABLE
                ? KeyspaceSettings.ofLinearizable(SimulatedRing.KEYSPACE, 3)
                : KeyspaceSettings.of(SimulatedRing.KEYSPACE, KeyspaceMode.valueOf(mode.name()), 3);
        store = SimulatedRing.of(size)
                .keyspaces(settings)
                .tombstones(PERIODS)
                .limit(LIMIT)
                .start();
        store.seconds(3);
        KEYS.forEach(key -> store.put(1, key, "old", WriteOptions.defaults()));
        store.seconds(1);
    }

    /** The tombstone is old when X is last in touch, so the purge follows its removal before it is outdated. */
    private void missTheDeleteAndThePurge(byte[] key, Runnable vanish) {
        store.isolate(X);
        store.seconds(5);
        delete(key);
        store.world
                .network()
                .deliverOnly((from, message) -> !(message instanceof WriteRequest
                        || message instanceof JournalOffer
                        || message instanceof CopyRequest));
        store.world.network().heal();
        store.seconds(PERIODS.keepMillis() / 1_000);
        vanish.run();
        store.deliverAll();
        store.seconds(5);
        remove();
        store.awaitPurge(key);
        assertFalse(store.annulus(X).tombstones().outdated());
    }

    private void remove() {
        store.commit(new RingChange.Remove(store.id(X)));
        store.until(() -> store.ring(1).members().size() == 3
                && Movement.of(store.ring(1)).isEmpty());
    }

    /** A restart gives later writes a new origin, whose vector entry does not cover the deleted versions. */
    private void deleteAndPurge(List<byte[]> keys) {
        keys.forEach(this::delete);
        store.seconds(1);
        store.stopAndStart(1);
        store.seconds(3);
        keys.forEach(store::awaitPurge);
    }

    private void delete(byte[] key) {
        store.await(store.keyspace(1)
                .delete(key, mode == Mode.CAUSAL ? WriteOptions.overwriting() : WriteOptions.defaults()));
    }

    /** A write that reached only this node. */
    private void plant(int at, byte[] key) {
        RecordVersioning versioning = new RecordVersioning();
        long timestamp =
                versioning.view(store.table(at).read(key).orElseThrow()).timestamp();
        byte[] record =
                versioning.delta(new byte[0], new Stamp(new Dot(77, 7), timestamp, 0), Optional.of(bytes("planted")));
        store.table(at).append(key, record);
    }

    private List<byte[]> keysWhere(boolean isOwnedByX) {
        List<byte[]> keys = KEYS.stream()
                .filter(key -> store.owners(key).contains(X) == isOwnedByX)
                .toList();
        assertTrue(keys.size() >= 3, "too few keys for the scenario");
        return keys;
    }

    /** Also fails if an owner stores a value that the read does not show. */
    private List<String> readEverywhere(byte[] key) {
        List<String> values =
                store.read(1, key, mode == Mode.LINEARIZABLE ? ReadOptions.defaults() : ReadOptions.all());
        store.owners(key).forEach(owner -> assertTrue(values.containsAll(stored(owner, key))));
        return values;
    }

    private List<String> stored(int at, byte[] key) {
        return texts(store.table(at).read(key).stream()
                .flatMap(record -> new RecordVersioning().view(record).siblings().stream())
                .map(Versioned::value)
                .toList());
    }

    private Standing standing() {
        return store.annulus(X).ring().standing();
    }
}
