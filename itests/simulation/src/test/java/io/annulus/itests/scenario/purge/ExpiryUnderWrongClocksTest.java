package io.annulus.itests.scenario.purge;

import static io.annulus.rig.sim.TestData.key;
import static io.annulus.rig.sim.TestData.texts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expiry;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.consensus.TimedMerge;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value lives for an hour, and nodes start with clocks that are two hours off. */
@Tag("slow")
class ExpiryUnderWrongClocksTest {

    private static final long HOUR = 3_600_000;
    private static final WriteOptions FOR_AN_HOUR = WriteOptions.defaults().withTtlMillis(HOUR);
    private static final byte[] KEY = key(1);
    private static final Merge EXTEND = values -> Optional.of((String.join("", texts(values)) + "b").getBytes(UTF_8));

    private SimulatedRing store;

    /** The update comes as soon as the node serves. Two wrong clocks are a majority, but the third node knows better. */
    @ParameterizedTest
    @CsvSource({
        "causal, 3, 1, 2",
        "causal, 3, 1, -2",
        "last-write-wins, 3, 1, 2",
        "last-write-wins, 3, 1, -2",
        "causal, 2, 1, 2",
        "causal, 2, 1, -2",
        "causal, 3, 2, 2",
        "causal, 3, 2, -2"
    })
    void aConnectedNodeUsesTheTimeOfItsRing(String mode, int nodes, int wrong, int hours) {
        start(mode, nodes, StoreKind.MAP);
        boot(hours, IntStream.rangeClosed(2, wrong + 1).toArray());
        store.awaitAllUp();

        store.await(store.keyspace(2).update(KEY, EXTEND, ReadOptions.defaults(), FOR_AN_HOUR));
        store.seconds(10);

        assertEquals(List.of("ab"), read(2));
        assertEquals(List.of("ab"), read(1));
        assertEquals(HOUR - 10_000, remainingMillis(1), 2_000);
    }

    @ParameterizedTest
    @CsvSource({"causal, 2", "causal, -2", "last-write-wins, 2", "last-write-wins, -2"})
    void aNodeThatStartsAloneRefusesOnlyWhatExpires(String mode, int hours) {
        start(mode, 3, StoreKind.MAP);
        store.isolate(2);
        boot(hours, 2);
        store.seconds(20);

        assertRefused(store.keyspace(2).get(KEY, ReadOptions.one()));
        assertRefused(store.keyspace(2).put(KEY, KEY, WriteOptions.acks(1).withTtlMillis(HOUR)));
        store.await(store.keyspace(2).put(key(2), KEY, WriteOptions.acks(1)));
        assertTrue(reportsNoTime(2));

        store.world.network().heal();
        store.seconds(10);
        assertEquals(List.of("a"), read(2));
        assertEquals(1, store.await(store.keyspace(1).get(key(2))).values().size());
        assertFalse(reportsNoTime(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "linearizable"})
    void aMinorityOfVotersConfirmsNothingAlthoughItAgrees(String mode) {
        start(mode, 5, StoreKind.MAP);
        List<Integer> pair = store.owners(KEY).subList(0, 2);
        store.world
                .network()
                .partition(
                        pair.stream().map(store::node).toList(),
                        store.all()
                                .filter(node -> !pair.contains(node))
                                .mapToObj(store::node)
                                .toList());
        boot(2, pair.get(0), pair.get(1));
        store.seconds(15);

        assertRefused(store.keyspace(pair.get(0)).update(KEY, EXTEND, ReadOptions.defaults(), WriteOptions.defaults()));

        store.world.network().heal();
        store.seconds(10);
        assertEquals(List.of("a"), read(store.owners(KEY).get(2)));
    }

    @Test
    void compactionDropsNothingOnANodeThatStartsAlone() {
        start("causal", 3, StoreKind.LSM);
        store.isolate(2);
        boot(2, 2);
        store.seconds(5);
        causeCompactions(2);

        store.world.network().heal();
        store.seconds(10);

        assertEquals(List.of("a"), read(1));
    }

    @Test
    void aMajorityOfWrongClocksIsReportedByThoseWhoHaveThem() {
        start("causal", 3, StoreKind.MAP);
        boot(2, 2, 3);
        store.seconds(20);

        assertTrue(store.annulus(2).diagnose().toString().contains("clock"));
        assertTrue(store.annulus(3).diagnose().toString().contains("clock"));
    }

    @Test
    void anIterationShowsLiveValuesThroughAClockThatIsAhead() {
        start("causal", 3, StoreKind.MAP);
        boot(2, 2);
        store.awaitAllUp();

        int found = 0;
        for (Optional<Cursor> cursor = Optional.of(Cursor.slice(0, 1)); cursor.isPresent(); ) {
            Chunk<Item> page = store.await(store.keyspace(2).iterate(cursor.get(), ReadOptions.defaults()));
            found += page.items().size();
            cursor = page.next();
        }

        assertEquals(1, found);
    }

    @Test
    void aFounderThatRestartsAloneAtOnceStillDeliversItsHints() {
        store = SimulatedRing.of(5).start();
        store.isolate(2);
        store.seconds(1);
        boot(0, 2);
        store.seconds(8);
        store.each(
                20,
                number -> store.keyspace(2)
                        .put(key(number), KEY, WriteOptions.acks(1).withSloppy(true)));

        store.world.network().heal();
        store.seconds(15);

        assertEquals(0, store.annulus(2).status().hints().records());
        assertEquals(0, store.annulus(2).heldHints().records());
    }

    @Test
    void aCorrectVoterMayObjectAfterTheWrongOnesHaveMet() {
        start("causal", 3, StoreKind.MAP);
        Cancellable right = store.isolate(1);
        Cancellable wrong = store.isolate(2);
        boot(2, 2, 3);
        store.seconds(2);
        wrong.cancel();
        store.world.runFor(Duration.ofMillis(300));
        right.cancel();
        store.seconds(10);

        assertEquals(List.of("a"), read(2));
    }

    @Test
    void theOnlyVoterTakesTheTimeOfItsClients() {
        start("causal", 1, StoreKind.MAP);
        store.add();
        store.add();
        store.seconds(5);
        boot(2, 1);
        store.seconds(10);

        assertEquals(List.of("a"), read(1));
        assertEquals(List.of("a"), read(2));
    }

    /** A suspension shows only as a leap of the wall clock. */
    @ParameterizedTest
    @ValueSource(ints = {-2, 0, 2})
    void aLeapAheadEndsTheConfirmation(int hours) {
        start("causal", 3, StoreKind.MAP);
        boot(hours, 2);
        store.seconds(5);
        store.isolate(2);
        store.node(2).skewWall(Duration.ofHours(hours + 1));

        assertRefused(store.keyspace(2).put(KEY, KEY, WriteOptions.acks(1).withTtlMillis(60_000)));
    }

    @Test
    void twoNodesThatStartWithDifferentClocksBlameNeither() {
        start("causal", 3, StoreKind.MAP);
        store.node(1).crash();
        store.node(3).crash();
        boot(2, 2);
        store.seconds(5);
        store.node(1).restart();
        store.seconds(5);

        assertTrue(reportsNoTime(1) && reportsNoTime(2));
        assertFalse(store.annulus(1).diagnose().toString().contains("correct it"));
    }

    @Test
    void aConfirmedNodeKeepsItsTimeWhileItIsCutOff() {
        start("causal", 3, StoreKind.MAP);
        store.isolate(2);
        store.node(2).skewWall(Duration.ofHours(-2));
        store.seconds(30);

        assertEquals(HOUR - 33_000, remainingMillis(2), 1_000);
    }

    @Test
    void clocksThatAreSecondsApartStillConfirmATime() {
        start("causal", 3, StoreKind.MAP);
        for (int node = 1; node <= 3; node++) {
            store.bootWithSkew(node, Duration.ofSeconds(2L * (node - 1)));
        }
        store.seconds(5);

        assertEquals(remainingMillis(1), remainingMillis(2), 600);
        assertEquals(remainingMillis(1), remainingMillis(3), 600);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theTimeFollowsACorrectionOfAllClocks(int nodes) {
        start("causal", nodes, StoreKind.MAP);
        store.all().forEach(node -> store.node(node).skewWall(Duration.ofHours(-2)));
        store.seconds(7);

        store.all().forEach(node -> assertEquals(3 * HOUR - 10_000, remainingMillis(node), 1_000));
    }

    /** All clocks were two hours behind, and are set by hand to within a minute. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aTimeThatNoClockShowsAnyMoreGivesNoValueItsExpiry(int nodes) {
        start("causal", nodes, StoreKind.MAP);
        store.all().forEach(node -> store.node(node).skewWall(Duration.ofHours(-2)));
        store.seconds(7);
        store.all().forEach(node -> {
            store.node(node).skewWall(Duration.ofSeconds(20L * node));
            store.seconds(5);
        });

        store.all().forEach(node -> assertRefused(store.keyspace(node).put(key(2), KEY, FOR_AN_HOUR)));
        assertTrue(reportsNoTime(1));

        store.all().forEach(node -> store.node(node).skewWall(Duration.ZERO));
        store.seconds(5);
        store.all().forEach(node -> assertEquals(List.of("a"), read(node)));
    }

    @Test
    void oneClockThatReturnsNearTheConfirmedTimeRestoresItForAll() {
        start("causal", 3, StoreKind.MAP);
        store.all().forEach(node -> store.node(node).skewWall(Duration.ofHours(-node)));
        store.seconds(5);
        assertRefused(store.keyspace(1).get(KEY));

        store.node(3).skewWall(Duration.ofSeconds(-2));
        store.seconds(5);

        store.all().forEach(node -> assertEquals(HOUR - 15_000, remainingMillis(node), 3_000));
    }

    @Test
    void aClientThatStillShowsTheTimeDoesNotConfirmItForTheVoters() {
        start("causal", 2, StoreKind.MAP);
        store.add();
        store.seconds(5);
        store.node(1).skewWall(Duration.ofHours(-1));
        store.node(2).skewWall(Duration.ofHours(-2));
        store.seconds(5);

        for (int attempt = 0; attempt < 10; attempt++) {
            assertRefused(store.keyspace(1).put(KEY, KEY, FOR_AN_HOUR));
        }
    }

    @Test
    void aSilentVoterMayStillShowTheConfirmedTime() {
        start("causal", 3, StoreKind.MAP);
        store.isolate(3);
        store.node(1).skewWall(Duration.ofHours(-1));
        store.node(2).skewWall(Duration.ofHours(-2));
        store.seconds(10);

        assertEquals(HOUR - 13_000, remainingMillis(1), 1_000);
    }

    /** The two cases look the same to the nodes. A restart must not bring the time back from the other node. */
    @ParameterizedTest
    @CsvSource({"1, -2", "2, 2"})
    void theTimeOfAnOnlyVoterNeedsASecondClockOnceTheRingHasGrown(int wrong, int hours) {
        start("causal", 1, StoreKind.MAP);
        boot(wrong == 1 ? hours : 0, 1);
        store.seconds(10);
        store.add();
        boot(wrong == 2 ? hours : 0, 2);
        store.seconds(5);
        store.change(store.joining(2));
        store.seconds(5);

        store.all().forEach(node -> assertRefused(store.keyspace(node).put(key(2), KEY, FOR_AN_HOUR)));
        boot(wrong == 2 ? hours : 0, 2);
        store.seconds(5);
        assertRefused(store.keyspace(2).put(key(2), KEY, FOR_AN_HOUR));

        store.node(wrong).skewWall(Duration.ZERO);
        store.seconds(10);
        store.all().forEach(node -> assertEquals(List.of("a"), read(node)));
    }

    /** After a restart, the wrong time comes from the node's directory. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void compactionDropsNothingByTheTimeOfAFormerOnlyVoter(boolean restarts) {
        start("causal", 1, StoreKind.LSM);
        growFromAVoterThatIsAhead(restarts);
        causeCompactions(1);

        store.node(1).skewWall(Duration.ZERO);
        store.seconds(10);

        store.all().forEach(node -> assertEquals(List.of("a"), read(node)));
    }

    /** Stale holders and sessions would take live values for expired, and new values would look younger than they are. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTimeOfAFormerOnlyVoterIsNoLowerBound(boolean restarts) {
        start("causal", 1, StoreKind.MAP);
        growFromAVoterThatIsAhead(restarts);

        store.put(1, key(2), "b", WriteOptions.acks(2));

        RecordVersioning format = new RecordVersioning();
        byte[] record = store.table(1).read(key(2)).orElseThrow();
        long earliestMillis =
                format.earliestMillis(record, format.view(record).siblings().get(0));
        assertTrue(earliestMillis <= store.node(2).time().wallMillis(), "The value counts from " + earliestMillis);
    }

    @Test
    void aFormerOnlyVoterDoubtsItsTimeAlthoughTheSecondOneIsSilent() {
        start("causal", 1, StoreKind.MAP);
        boot(2, 1);
        store.seconds(10);
        store.add();
        store.awaitSteady();
        store.commitUnforced(store.joining(2));
        while (store.ring(1).voters().size() == 1) {
            store.world.runFor(Duration.ofNanos(10_000));
        }
        store.isolate(2);
        store.seconds(5);

        assertRefused(store.keyspace(1).put(key(2), KEY, WriteOptions.acks(1).withTtlMillis(HOUR)));
    }

    @Test
    void aTimedFunctionSetsNoExpiryWithoutAConfirmedTime() {
        start("linearizable", 1, StoreKind.MAP);
        boot(-2, 1);
        store.seconds(10);
        store.grow();
        store.seconds(10);
        TimedMerge expiring = current -> next(Expiry.at(Instant.ofEpochMilli(current.nowMillis() + HOUR)));
        TimedMerge lasting = current -> next(Expiry.keep());

        assertRefused(store.keyspace(1).update(key(2), expiring));
        store.await(store.keyspace(1).update(key(2), lasting));
    }

    @Test
    void aGrownRingWhoseClocksHaveAgreedOutlastsAWrongOne() {
        start("causal", 1, StoreKind.MAP);
        store.grow();
        store.seconds(5);

        boot(2, 2);
        store.seconds(10);

        store.all().forEach(node -> assertEquals(List.of("a"), read(node)));
    }

    private void start(String mode, int nodes, StoreKind kind) {
        store = SimulatedRing.of(nodes)
                .storage(kind::useIn)
                .set("annulus.keyspace-" + SimulatedRing.KEYSPACE + "/mode", mode)
                .start();
        store.put(1, KEY, "a", FOR_AN_HOUR);
        store.seconds(3);
    }

    private void boot(int hours, int... nodes) {
        for (int node : nodes) {
            store.bootWithSkew(node, Duration.ofHours(hours));
        }
    }

    private static CompletionStage<Optional<TimedMerge.Next>> next(Expiry expiry) {
        return CompletableFuture.completedFuture(Optional.of(new TimedMerge.Next(Optional.of(KEY), expiry)));
    }

    private void growFromAVoterThatIsAhead(boolean restarts) {
        boot(2, 1);
        store.seconds(10);
        store.grow();
        store.seconds(5);
        if (restarts) {
            boot(2, 1);
            store.seconds(5);
        }
    }

    private void causeCompactions(int node) {
        for (int round = 0; round < 8; round++) {
            store.each(8, number -> store.keyspace(node).put(key(10 + number), KEY, WriteOptions.acks(1)));
            store.seconds(6);
        }
    }

    private void assertRefused(CompletionStage<?> operation) {
        Throwable cause = store.failure(operation);
        assertTrue(
                assertInstanceOf(UnavailableException.class, cause).getMessage().contains("no confirmed time"),
                cause::toString);
    }

    private boolean reportsNoTime(int node) {
        return store.annulus(node).diagnose().toString().contains("no confirmed time");
    }

    private long remainingMillis(int node) {
        return store.await(store.keyspace(node).getTimed(KEY, ReadOptions.one()))
                .remaining()
                .orElseThrow()
                .toMillis();
    }

    private List<String> read(int node) {
        ReadOptions options =
                store.keyspace(node).settings().linearizable() ? ReadOptions.defaults() : ReadOptions.all();
        return store.read(node, KEY, options);
    }
}
