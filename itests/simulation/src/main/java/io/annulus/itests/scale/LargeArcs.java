package io.annulus.itests.scale;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.Table;
import io.annulus.api.version.Dot;
import io.annulus.api.version.Stamp;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.figures.Measurement;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Anti-entropy under writes, on the storage engine of production. One record of each arc is missing on one node, with no hint and no
 * journal entry for it. The repair rate and the write rate are divided by 256, which gives the lowest rate that can be
 * configured. The data is divided further, and the period of a day with it.
 *
 * @param arcBytes the bytes of an arc that the simulated one stands for
 * @param scale by what the data is divided; 256 or more
 */
public record LargeArcs(long arcBytes, int scale) implements Measurement {
    private static final int VALUE_BYTES = 1_000;
    private static final long REPAIR_BYTES_PER_SECOND = 16 << 20;
    private static final int WRITES_PER_SECOND = 5_120;
    private static final int RATE_SCALE = 256;

    @Override
    public String name() {
        return "large-arcs";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        long periodSeconds = 86_400L * RATE_SCALE / scale;
        Map<String, String> settings = Map.of(
                "max.journal.bytes",
                "0",
                "compare.seconds",
                "" + periodSeconds,
                "annulus.repair/bytes.per.second",
                "" + REPAIR_BYTES_PER_SECOND / RATE_SCALE);
        ScaleWorld store =
                new ScaleWorld(seed, 3, StoreKind.LSM, ScaleWorld.configured(KeyspaceMode.LAST_WRITE_WINS, settings));
        int arcBits = store.annulus(0).ring().ring().orElseThrow().arcBits();
        long keys = (arcBytes / scale << arcBits) / VALUE_BYTES;
        store.each(keys, i -> store.keyspace(0)
                .put(ScaleWorld.key(i), ScaleWorld.value(i, VALUE_BYTES), WriteOptions.all()));
        List<byte[]> missing = missOnePerArc(store, arcBits, keys);

        long start = store.world.nanos();
        long readBefore = store.repairReads(2);
        SplittableRandom random = new SplittableRandom(seed);
        while (store.seconds(start) < periodSeconds) {
            store.keyspace(0)
                    .put(ScaleWorld.key(random.nextLong(keys)), ScaleWorld.value(random.nextLong(), VALUE_BYTES));
            store.world.runFor(Duration.ofSeconds(RATE_SCALE).dividedBy(WRITES_PER_SECOND));
        }
        long repaired = missing.stream().filter(key -> store.holds(2, key)).count();
        return List.of(new Figure(
                String.format(
                        Locale.ROOT,
                        "Simulated: arcs that stand for %.1f GB under %,d writes a second, one record missing in each; data divided by %,d, rates by 256 and the period by %d",
                        arcBytes / 1e9,
                        WRITES_PER_SECOND,
                        scale,
                        scale / RATE_SCALE),
                "all repaired within one period",
                String.format(
                        Locale.ROOT,
                        "%d of %d; the node read %.0f %% of its data",
                        repaired,
                        missing.size(),
                        100.0 * (store.repairReads(2) - readBefore) / keys / VALUE_BYTES),
                repaired == missing.size()));
    }

    /** Stores new keys directly in the tables of the first two nodes, and restarts the third, which begins a round. */
    private static List<byte[]> missOnePerArc(ScaleWorld store, int arcBits, long firstKey) {
        Map<Integer, byte[]> byArc = new TreeMap<>();
        for (long number = firstKey; byArc.size() < 1 << arcBits; number++) {
            byArc.putIfAbsent(Token.of(ScaleWorld.key(number)).arc(arcBits), ScaleWorld.key(number));
        }
        RecordVersioning versioning = new RecordVersioning();
        byte[] record = versioning.register(
                new Stamp(new Dot(1, 1), store.node(0).clock().next(), 0), Optional.of(new byte[VALUE_BYTES]));
        for (int i = 0; i < 2; i++) {
            Table table = store.node(i)
                    .storage()
                    .openTable(store.keyspace(i).settings().table(versioning));
            for (byte[] key : byArc.values()) {
                CompletableFuture<Durability> stored = new CompletableFuture<>();
                store.node(i)
                        .run(() -> table.append(
                                Token.of(key),
                                key,
                                record,
                                Completion.of(stored::complete, stored::completeExceptionally)));
                store.await(stored);
            }
        }
        store.node(2).stop();
        store.node(2).restart();
        store.awaitUp();
        return List.copyOf(byArc.values());
    }
}
