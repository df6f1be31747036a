package io.annulus.benchmarks.scale;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.benchmarks.harness.Machine;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.load.NumberedKeys;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.LocalCluster;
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
            Directories.deleteTree(directory);
        }
    }

    private void run(Path directory) throws IOException, InterruptedException {
        Path file = directory.resolve("export");
        String export = export(file);
        try (LocalCluster target = Rings.of(1, Rings.CAUSAL).start()) {
            boolean isOnceInFile = isEachOnce(visit -> read(file, Rings.keyspace(target, 0), visit));
            long start = System.nanoTime();
            long before = Machine.liveHeap();
            Import.run(Rings.keyspace(target, 0), file, FileFormat.EXACT, Import.Existing.REFUSE, sampling(() -> {}));
            String imported = String.format(
                    Locale.ROOT,
                    "import %.0f s, heap %+d MB",
                    (System.nanoTime() - start) / 1e9,
                    mostHeap - before >> 20);
            boolean isOnceInTarget = isEachOnce(
                    visit -> TypedMap.of(Rings.keyspace(target, 0), Codecs.BYTES, Codecs.BYTES, Siblings.newest())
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
        try (LocalCluster source = Rings.of(3, Rings.CAUSAL).start()) {
            AnnulusNode joining = source.add().start().embedded();
            source.awaitServing();
            write(Rings.keyspace(source, 0), LongStream.range(0, keys), WriteOptions.defaults());
            long before = Machine.liveHeap();
            long start = System.nanoTime();
            long epoch = joining.annulus().ring().ring().orElseThrow().epoch();
            joining.topology()
                    .add(Rings.joinOf(joining))
                    .thenCompose(plan -> joining.topology().commit(true))
                    .toCompletableFuture()
                    .join();
            SplittableRandom random = new SplittableRandom(1);
            Export.run(
                    Rings.keyspace(source, 1),
                    file,
                    FileFormat.EXACT,
                    sampling(() -> write(
                            Rings.keyspace(source, 2),
                            random.longs(50, -100_000, 0).distinct(),
                            WriteOptions.overwriting())));
            return String.format(
                    Locale.ROOT,
                    "export %.0f s over %d ring changes, heap %+d MB",
                    (System.nanoTime() - start) / 1e9,
                    joining.annulus().ring().ring().orElseThrow().epoch() - epoch,
                    mostHeap - before >> 20);
        }
    }

    private static void write(Keyspace keyspace, LongStream numbers, WriteOptions options) {
        NumberedKeys.putAll(
                keyspace, numbers.mapToObj(i -> Map.entry(NumberedKeys.key(i), valueOf(i))), BATCH_KEYS, options);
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
                mostHeap = Math.max(mostHeap, Machine.liveHeap());
            }
        };
    }

    /** The keys with negative numbers are those that were being written. */
    private boolean isEachOnce(Consumer<BiConsumer<byte[], byte[]>> entries) {
        BitSet seen = new BitSet(keys);
        AtomicLong stable = new AtomicLong();
        entries.accept((key, value) -> {
            long number = ByteBuffer.wrap(value).getLong();
            if (number >= 0 && Arrays.equals(key, NumberedKeys.key(number))) {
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
