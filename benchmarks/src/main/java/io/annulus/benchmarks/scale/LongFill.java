package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.rig.process.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Fills one node with values of 2 kB, 128 at a time, and fails if a write is refused. Arguments: KEYS DIRECTORY. */
public final class LongFill {
    private LongFill() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int keys = Integer.parseInt(arguments[0]);
        Directories.deleteTree(Path.of(arguments[1], "long-fill"));
        long start = System.nanoTime();
        FilledStore.filled(Path.of(arguments[1], "long-fill").toAbsolutePath(), keys, 2_000);
        ScaleRow.print(
                String.format(Locale.ROOT, "filling %,d keys of 2 kB, 128 in flight", keys),
                "0 refusals",
                true,
                "0 refusals in %d s",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
    }
}
