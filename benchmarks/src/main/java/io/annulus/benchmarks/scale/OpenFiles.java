package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import java.io.IOException;

/** Checks that open files grow no faster than SSTables with values of 300 kB. The small store must fill the pool of 32 descriptors
 * for value files, which takes about 6,000 keys. */
public final class OpenFiles {

    private static final int VALUE_BYTES = 300_000;

    private OpenFiles() {}

    public static void main(String[] args) throws InterruptedException {
        FilledStore.compare(args, VALUE_BYTES, OpenFiles::isMet);
    }

    private static boolean isMet(FilledStore small, FilledStore large) throws IOException, InterruptedException {
        Result before = small.run(Step.READ);
        Result after = large.run(Step.READ);
        long files = after.whole("openFiles") - before.whole("openFiles");
        long sstables = after.whole("sstables") - before.whole("sstables");
        return ScaleRow.print(
                "open files with values of 300 kB",
                "grow no faster than the SSTables",
                files <= sstables,
                "%+d files, %+d SSTables and %+d value files from %,d to %,d keys",
                files,
                sstables,
                after.whole("valueFiles") - before.whole("valueFiles"),
                small.keys(),
                large.keys());
    }
}
