package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Compares the rate of uniform reads. The goal is stated for 1 and 10 million keys of 1 kB, with all files in the page cache. */
public final class UniformReads {

    private static final int VALUE_BYTES = 1000;
    private static final double MIN_RATIO = 0.6;

    private UniformReads() {}

    public static void main(String[] args) throws InterruptedException {
        FilledStore.compare(args, VALUE_BYTES, UniformReads::isMet);
    }

    private static boolean isMet(FilledStore small, FilledStore large) throws IOException, InterruptedException {
        long smallRate = read(small).whole("readsPerSecond");
        long largeRate = read(large).whole("readsPerSecond");
        double ratio = (double) largeRate / smallRate;
        return ScaleRow.print(
                "uniform reads, large against small",
                "0.6 or more",
                ratio >= MIN_RATIO,
                "%.2f; %,d/s at %,d keys, %,d/s at %,d",
                ratio,
                smallRate,
                small.keys(),
                largeRate,
                large.keys());
    }

    /** Reads all SSTables first, to bring them into the page cache. */
    static Result read(FilledStore store) throws IOException, InterruptedException {
        try (Stream<Path> files = Files.list(store.directory().resolve("data/sstables"))) {
            for (Path file : files.toList()) {
                Files.copy(file, OutputStream.nullOutputStream());
            }
        }
        return store.run(Step.READ);
    }
}
