package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.message.SumsReply;
import io.annulus.api.message.SumsRequest;
import io.annulus.api.repair.RepairRound;
import io.annulus.api.repair.Repairs;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.api.storage.Integrity;
import io.annulus.api.storage.Table;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.spi.repair.RecordHash;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.TokenPrefix;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The Merkle hashes that the storage engine keeps, on whole nodes. */
class StoredHashesTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final int KEYS = 1_500;

    private final RecordVersioning versioning = new RecordVersioning();

    @ParameterizedTest
    @EnumSource(KeyspaceMode.class)
    void theyMatchTheRecordsThroughWritesPurgesCompactionsAndCrashes(KeyspaceMode mode) {
        Upkeep purging = new Upkeep(RepairConfig.defaults(), new TombstoneConfig(4_000, 3_000, Integer.MAX_VALUE), 0);
        ScaleWorld store = new ScaleWorld(SEED, 3, StoreKind.LSM, ScaleWorld.with(mode, purging));
        SplittableRandom random = new SplittableRandom(SEED);
        for (int round = 0; round < 12; round++) {
            int first = random.nextInt(400);
            store.each(200, i -> change(store.keyspace(random.nextInt(3)), ScaleWorld.key(first + i), random));
            store.world.runFor(Duration.ofMillis(random.nextInt(12_000)));
            int node = random.nextInt(3);
            if (round % 3 == 2) {
                store.node(node).crash();
                store.node(node).restart();
                store.awaitUp();
            }
            // Nothing may change between the two readings.
            Cancellable cut = store.world.network().isolate(store.node(node));
            store.world.runFor(Duration.ofSeconds(6));
            TokenPrefix prefix = new TokenPrefix(round % 3, random.nextInt(1 << round % 3));
            assertEquals(
                    scanned(store, node, prefix), stored(store, node, prefix), "round " + round + ", seed " + SEED);
            cut.cancel();
            store.awaitUp();
        }
        assertTrue(store.annulus(0).tombstones().forgotten()
                        + store.annulus(1).tombstones().forgotten()
                > 0);
    }

    @Test
    void aRoundAfterARestartReadsNoRecords() {
        ScaleWorld store = filled();
        store.node(0).stop();
        store.node(0).restart();
        store.awaitUp();

        RepairRound round = round(store);

        assertEquals(round.total(), round.compared());
        assertEquals(0, round.differing() + store.repairReads(0) + store.repairReads(1));
    }

    @Test
    void theyOutlastADoublingOfTheArcsAndShowEveryDifference() {
        Figure figure = new ArcDoubling(4).measure(SEED, 1).get(0);
        assertTrue(figure.reached(), figure.measured());
    }

    @Test
    void staleLeavesAreRebuiltFromTheRecords() {
        ScaleWorld store = filled();
        store.node(0).run(() -> table(store, 0).leaves().invalidateLeaves(new TokenPrefix(0, 0)));

        assertEquals(0, round(store).differing());
        long read = store.repairReads(0);
        assertEquals(0, round(store).differing());

        assertTrue(read > KEYS * 200L, read + " bytes");
        assertEquals(read, store.repairReads(0));
    }

    @Test
    void theyForgetARangeThatIsDropped() {
        ScaleWorld store = filled();
        TokenPrefix dropped = new TokenPrefix(3, 5);
        CompletableFuture<Integer> healed = new CompletableFuture<>();
        Integrity integrity = store.node(0).storage().integrity();
        store.node(0)
                .run(() -> integrity.prepareDrop(
                        ScaleWorld.KEYSPACE,
                        Completion.of(
                                drop -> drop.commit(
                                        List.of(new KeyspaceRange(
                                                ScaleWorld.KEYSPACE, dropped.first(), dropped.last())),
                                        Completion.of(healed::complete, healed::completeExceptionally)),
                                healed::completeExceptionally)));
        store.await(healed);

        assertEquals(Collections.nCopies(1 << MerkleLeaves.PART_BITS, 0L), stored(store, 0, dropped));
        assertTrue(round(store).records() > 0);
        assertEquals(0, round(store).differing());
    }

    @Test
    void anOwnerAnswersForAPrefixOfARingOfAnotherSize() {
        ScaleWorld store = filled();
        List<List<Long>> replies = new ArrayList<>();
        store.world
                .network()
                .deliverOnly((from, message) -> !(message instanceof SumsReply reply) || replies.add(reply.sums()));

        for (int bits : List.of(2, 9)) {
            store.node(0).run(() -> store.node(0)
                    .messenger()
                    .send(
                            store.node(1).settings().endpoint(),
                            new SumsRequest(bits, ScaleWorld.KEYSPACE, bits, 3, SumsRequest.WHOLE_ARC, 1)));
            store.world.runFor(Duration.ofSeconds(1));
        }

        assertEquals(
                List.of(scanned(store, 0, new TokenPrefix(2, 3)), scanned(store, 0, new TokenPrefix(9, 3))), replies);
    }

    private static CompletionStage<?> change(Keyspace keyspace, byte[] key, SplittableRandom random) {
        int kind = random.nextInt(10);
        if (kind < 2) {
            return keyspace.update(key, siblings -> Optional.empty());
        }
        byte[] value = ScaleWorld.value(random.nextLong(), kind == 2 ? 5_000 : 100);
        return keyspace.put(key, value, kind == 3 ? WriteOptions.quorum().withTtlMillis(5_000) : WriteOptions.quorum());
    }

    private static ScaleWorld filled() {
        ScaleWorld store = new ScaleWorld(
                SEED,
                3,
                StoreKind.LSM,
                ScaleWorld.configured(
                        KeyspaceMode.LAST_WRITE_WINS, Map.of("compare.seconds", "0", "scrub.seconds", "0")));
        store.world.runFor(Duration.ofSeconds(2));
        store.each(2L * KEYS, i -> store.keyspace(0)
                .put(ScaleWorld.key(i % KEYS), ScaleWorld.value(i, 200), WriteOptions.all()));
        store.world.runFor(Duration.ofSeconds(20));
        return store;
    }

    private static RepairRound round(ScaleWorld store) {
        Repairs repairs = store.nodes.get(0).repairs().orElseThrow();
        store.node(0).run(() -> repairs.compare(true));
        store.world.runFor(Duration.ofSeconds(1));
        assertTrue(store.until(
                Duration.ofMinutes(5),
                () -> repairs.status().requested().orElseThrow().over()));
        return repairs.status().requested().orElseThrow();
    }

    private Table table(ScaleWorld store, int node) {
        return store.node(node)
                .storage()
                .openTable(store.keyspace(node).settings().table(versioning));
    }

    private List<Long> stored(ScaleWorld store, int node, TokenPrefix prefix) {
        CompletableFuture<MerkleLeaves.PartSums> sums = new CompletableFuture<>();
        store.node(node).run(() -> table(store, node)
                .leaves()
                .readParts(prefix, Integer.MAX_VALUE, Completion.of(sums::complete, sums::completeExceptionally)));
        return store.await(sums).sums();
    }

    private List<Long> scanned(ScaleWorld store, int node, TokenPrefix prefix) {
        CompletableFuture<List<Entry>> entries = new CompletableFuture<>();
        store.node(node).run(() -> table(store, node)
                .scan(
                        prefix.first(),
                        prefix.last(),
                        Optional.empty(),
                        1024,
                        Completion.of(entries::complete, entries::completeExceptionally)));
        long[] sums = new long[1 << MerkleLeaves.PART_BITS];
        store.await(entries)
                .forEach(entry ->
                        sums[prefix.partOf(entry.token(), MerkleLeaves.PART_BITS)] += RecordHash.of(versioning, entry));
        return Arrays.stream(sums).boxed().toList();
    }
}
