package io.annulus.benchmarks.scale;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.cluster.Member;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.embedded.AnnulusNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Exports a causal keyspace from three nodes in one JVM, under writes and while a fourth node joins, and imports it into one node. The argument is
 * the number of keys with values of 100 bytes.
 */
public final class ExportAndImport {
    private static final int VALUE_BYTES = 100;
    private static final int BATCH_KEYS = 10_000;
    private static final int SAMPLES = 5;

    private final int keys;
    private long mostHeap;

    private ExportAndImport(int keys) {
        this.keys = keys;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("annulus-export");
        try {
            new ExportAndImport(arguments.length == 0 ? 1_000_000 : Integer.parseInt(arguments[0])).run(directory);
        } finally {
            OutputDirectory.deleteTree(directory);
        }
    }

    private void run(Path directory) throws IOException, InterruptedException {
        Path file = directory.resolve("export");
        String export = export(file);
        try (LoopbackNodes target = new LoopbackNodes(1, port -> port)) {
            target.useCausalKeyspace();
            target.startNext();
            target.awaitAll();
            boolean isOnceInFile = isEachOnce(visit -> read(file, target.keyspace(0), visit));
            long start = System.nanoTime();
            long before = liveHeap();
            Import.run(target.keyspace(0), file, FileFormat.EXACT, Import.Existing.REFUSE, sampling(() -> {}));
            String imported = String.format(
                    Locale.ROOT,
                    "import %.0f s, heap %+d MB",
                    (System.nanoTime() - start) / 1e9,
                    mostHeap - before >> 20);
            boolean isOnceInTarget =
                    isEachOnce(visit -> TypedMap.of(target.keyspace(0), Codecs.BYTES, Codecs.BYTES, Siblings.newest())
                            .forEach(visit));
            ScaleRow.print(
                    String.format(
                            Locale.ROOT, "export of %,d keys under writes and a join, import into one node", keys),
                    "every stable key exactly once",
                    isOnceInFile && isOnceInTarget,
                    "once in the file: %s, in the target: %s; %s; %s",
                    isOnceInFile,
                    isOnceInTarget,
                    export,
                    imported);
        }
    }

    private String export(Path file) throws IOException, InterruptedException {
        try (LoopbackNodes source = new LoopbackNodes(4, port -> port)) {
            source.useCausalKeyspace();
            source.startRing();
            AnnulusNode joining = source.startNext();
            source.awaitAll();
            for (int first = 0; first < keys; first += BATCH_KEYS) {
                write(
                        source.keyspace(0),
                        LongStream.range(first, Math.min(keys, first + BATCH_KEYS)),
                        WriteOptions.defaults());
            }
            long before = liveHeap();
            long start = System.nanoTime();
            long epoch = joining.annulus().ring().ring().orElseThrow().epoch();
            Member self = joining.annulus().status().self();
            joining.topology()
                    .add(new RingChange.Join(
                            new RingMember(self.node(), self.endpoint(), self.storeId(), self.rack(), self.weight())))
                    .thenCompose(plan -> joining.topology().commit(true))
                    .toCompletableFuture()
                    .join();
            SplittableRandom random = new SplittableRandom(1);
            Export.run(
                    source.keyspace(1),
                    file,
                    FileFormat.EXACT,
                    sampling(() -> write(
                            source.keyspace(2), random.longs(50, -100_000, 0).distinct(), WriteOptions.overwriting())));
            return String.format(
                    Locale.ROOT,
                    "export %.0f s over %d ring changes, heap %+d MB",
                    (System.nanoTime() - start) / 1e9,
                    joining.annulus().ring().ring().orElseThrow().epoch() - epoch,
                    mostHeap - before >> 20);
        }
    }

    private static void write(Keyspace keyspace, LongStream numbers, WriteOptions options) {
        keyspace.putAll(
                        numbers.mapToObj(number -> Map.entry(LoopbackNodes.key(number), valueOf(number)))
                                .toList(),
                        options)
                .toCompletableFuture()
                .join()
                .forEach(KeyResult::orElseThrow);
    }

    private static byte[] valueOf(long number) {
        return ByteBuffer.allocate(VALUE_BYTES).putLong(number).array();
    }

    /** Keeps the greatest live heap of a few moments. */
    private Progress sampling(Runnable atEachStep) {
        mostHeap = 0;
        AtomicInteger samples = new AtomicInteger();
        return (done, share) -> {
            atEachStep.run();
            if (share * (SAMPLES + 1) >= samples.get() + 1) {
                samples.incrementAndGet();
                mostHeap = Math.max(mostHeap, liveHeap());
            }
        };
    }

    private static long liveHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** The keys with negative numbers are those that were being written. */
    private boolean isEachOnce(Consumer<BiConsumer<byte[], byte[]>> entries) {
        BitSet seen = new BitSet(keys);
        AtomicLong stable = new AtomicLong();
        entries.accept((key, value) -> {
            long number = ByteBuffer.wrap(value).getLong();
            if (number >= 0 && Arrays.equals(key, LoopbackNodes.key(number))) {
                seen.set((int) number);
                stable.incrementAndGet();
            }
        });
        return seen.cardinality() == keys && stable.get() == keys;
    }

    private static void read(Path file, Keyspace keyspace, BiConsumer<byte[], byte[]> visit) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            FileFormat.Source source = FileFormat.EXACT.read(in, keyspace.records());
            for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
                StoredRecord record = next.get();
                record.values().forEach(value -> visit.accept(record.key(), value.bytes()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
