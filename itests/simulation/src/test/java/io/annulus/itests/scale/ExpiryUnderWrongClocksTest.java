package io.annulus.itests.scale;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.runtime.Cancellable;
import io.annulus.itests.simulation.StoreKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value lives for an hour, and nodes start with clocks that are two hours off. */
class ExpiryUnderWrongClocksTest {

    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final long HOUR = 3_600_000;
    private static final WriteOptions FOR_AN_HOUR = WriteOptions.defaults().withTtlMillis(HOUR);
    private static final byte[] KEY = ScaleWorld.key(1);
    private static final Merge EXTEND = values -> Optional.of((String.join("", texts(values)) + "b").getBytes(UTF_8));

    private ScaleWorld store;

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
        boot(hours, IntStream.rangeClosed(1, wrong).toArray());
        store.awaitUp();

        store.await(store.keyspace(1).update(KEY, EXTEND, ReadOptions.defaults(), FOR_AN_HOUR));
        run(10);

        assertEquals(List.of("ab"), read(1));
        assertEquals(List.of("ab"), read(0));
        assertEquals(HOUR - 10_000, remainingMillis(0), 2_000);
    }

    @ParameterizedTest
    @CsvSource({"causal, 2", "causal, -2", "last-write-wins, 2", "last-write-wins, -2"})
    void aNodeThatStartsAloneRefusesOnlyWhatExpires(String mode, int hours) {
        start(mode, 3, StoreKind.MAP);
        store.world.network().isolate(store.node(1));
        boot(hours, 1);
        run(20);

        assertRefused(store.keyspace(1).get(KEY, ReadOptions.one()));
        assertRefused(store.keyspace(1).put(KEY, KEY, WriteOptions.acks(1).withTtlMillis(HOUR)));
        store.await(store.keyspace(1).put(ScaleWorld.key(2), KEY, WriteOptions.acks(1)));
        assertTrue(reportsNoTime(1));

        store.world.network().heal();
        run(10);
        assertEquals(List.of("a"), read(1));
        assertEquals(
                1,
                store.await(store.keyspace(0).get(ScaleWorld.key(2))).values().size());
        assertFalse(reportsNoTime(1));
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
                        IntStream.range(0, 5)
                                .filter(node -> !pair.contains(node))
                                .mapToObj(store::node)
                                .toList());
        boot(2, pair.get(0), pair.get(1));
        run(15);

        assertRefused(store.keyspace(pair.get(0)).update(KEY, EXTEND, ReadOptions.defaults(), WriteOptions.defaults()));

        store.world.network().heal();
        run(10);
        assertEquals(List.of("a"), read(store.owners(KEY).get(2)));
    }

    @Test
    void compactionDropsNothingOnANodeThatStartsAlone() {
        start("causal", 3, StoreKind.LSM);
        store.world.network().isolate(store.node(1));
        boot(2, 1);
        run(5);
        for (int round = 0; round < 8; round++) {
            store.each(8, number -> store.keyspace(1).put(ScaleWorld.key(10 + number), KEY, WriteOptions.acks(1)));
            run(6);
        }

        store.world.network().heal();
        run(10);

        assertEquals(List.of("a"), read(0));
    }

    @Test
    void aMajorityOfWrongClocksIsReportedByThoseWhoHaveThem() {
        start("causal", 3, StoreKind.MAP);
        boot(2, 1, 2);
        run(20);

        assertTrue(store.annulus(1).diagnose().toString().contains("clock"));
        assertTrue(store.annulus(2).diagnose().toString().contains("clock"));
    }

    @Test
    void anIterationShowsLiveValuesThroughAClockThatIsAhead() {
        start("causal", 3, StoreKind.MAP);
        boot(2, 1);
        store.awaitUp();

        int found = 0;
        for (Optional<Cursor> cursor = Optional.of(Cursor.slice(0, 1)); cursor.isPresent(); ) {
            Chunk<Item> page = store.await(store.keyspace(1).iterate(cursor.get(), ReadOptions.defaults()));
            found += page.items().size();
            cursor = page.next();
        }

        assertEquals(1, found);
    }

    @Test
    void aFounderThatRestartsAloneAtOnceStillDeliversItsHints() {
        store = new ScaleWorld(SEED, 5, StoreKind.MAP, ScaleWorld.configured(KeyspaceMode.CAUSAL, Map.of()));
        store.world.network().isolate(store.node(1));
        run(1);
        boot(0, 1);
        run(8);
        store.each(20, number -> store.keyspace(1)
                .put(ScaleWorld.key(number), KEY, WriteOptions.acks(1).withSloppy(true)));

        store.world.network().heal();
        run(15);

        assertEquals(0, store.annulus(1).status().hints().records());
        assertEquals(0, store.annulus(1).heldHints().records());
    }

    @Test
    void aCorrectVoterMayObjectAfterTheWrongOnesHaveMet() {
        start("causal", 3, StoreKind.MAP);
        Cancellable right = store.world.network().isolate(store.node(0));
        Cancellable wrong = store.world.network().isolate(store.node(1));
        boot(2, 1, 2);
        run(2);
        wrong.cancel();
        store.world.runFor(Duration.ofMillis(300));
        right.cancel();
        run(10);

        assertEquals(List.of("a"), read(1));
    }

    @Test
    void theOnlyVoterTakesTheTimeOfItsClients() {
        start("causal", 1, StoreKind.MAP);
        store.add();
        store.add();
        run(5);
        boot(2, 0);
        run(10);

        assertEquals(List.of("a"), read(0));
        assertEquals(List.of("a"), read(1));
    }

    /** A suspension shows only as a leap of the wall clock. */
    @ParameterizedTest
    @ValueSource(ints = {-2, 0, 2})
    void aLeapAheadEndsTheConfirmation(int hours) {
        start("causal", 3, StoreKind.MAP);
        boot(hours, 1);
        run(5);
        store.world.network().isolate(store.node(1));
        store.node(1).skewWall(Duration.ofHours(hours + 1));

        assertRefused(store.keyspace(1).put(KEY, KEY, WriteOptions.acks(1).withTtlMillis(60_000)));
    }

    @Test
    void twoNodesThatStartWithDifferentClocksBlameNeither() {
        start("causal", 3, StoreKind.MAP);
        store.node(0).crash();
        store.node(2).crash();
        boot(2, 1);
        run(5);
        store.node(0).restart();
        run(5);

        assertTrue(reportsNoTime(0) && reportsNoTime(1));
        assertFalse(store.annulus(0).diagnose().toString().contains("correct it"));
    }

    @Test
    void aConfirmedNodeKeepsItsTimeWhileItIsCutOff() {
        start("causal", 3, StoreKind.MAP);
        store.world.network().isolate(store.node(1));
        store.node(1).skewWall(Duration.ofHours(-2));
        run(30);

        assertEquals(HOUR - 33_000, remainingMillis(1), 1_000);
    }

    @Test
    void clocksThatAreSecondsApartStillConfirmATime() {
        start("causal", 3, StoreKind.MAP);
        for (int node = 0; node < 3; node++) {
            store.node(node).crash();
            store.node(node).skewWall(Duration.ofSeconds(2L * node));
            store.node(node).restart();
        }
        run(5);

        assertEquals(remainingMillis(0), remainingMillis(1), 600);
        assertEquals(remainingMillis(0), remainingMillis(2), 600);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theTimeFollowsACorrectionOfAllClocks(int nodes) {
        start("causal", nodes, StoreKind.MAP);
        IntStream.range(0, nodes).forEach(node -> store.node(node).skewWall(Duration.ofHours(-2)));
        run(7);

        IntStream.range(0, nodes).forEach(node -> assertEquals(3 * HOUR - 10_000, remainingMillis(node), 1_000));
    }

    private void start(String mode, int nodes, StoreKind kind) {
        store = new ScaleWorld(
                SEED,
                nodes,
                kind,
                ScaleWorld.configured(
                        KeyspaceMode.CAUSAL, Map.of("annulus.keyspace-" + ScaleWorld.KEYSPACE + "/mode", mode)));
        store.await(store.keyspace(0).put(KEY, "a".getBytes(UTF_8), FOR_AN_HOUR));
        run(3);
    }

    private void boot(int hours, int... nodes) {
        for (int node : nodes) {
            store.node(node).crash();
            store.node(node).skewWall(Duration.ofHours(hours));
            store.node(node).restart();
        }
    }

    private void assertRefused(CompletionStage<?> operation) {
        Throwable cause = assertThrows(CompletionException.class, () -> store.await(operation))
                .getCause();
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
        return texts(store.await(store.keyspace(node).get(KEY, options)).values());
    }

    private static List<String> texts(List<byte[]> values) {
        return values.stream().map(value -> new String(value, UTF_8)).toList();
    }

    private void run(int seconds) {
        store.world.runFor(Duration.ofSeconds(seconds));
    }
}
