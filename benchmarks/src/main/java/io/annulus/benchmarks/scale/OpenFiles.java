package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import java.io.IOException;
import java.util.Map;

/** Checks that open files grow no faster than SSTables with values of 300 kB. The small store must fill the pool of 32 descriptors
 * for value files, which takes about 6,000 keys. */
public final class OpenFiles {

    private static final int VALUE_BYTES = 300_000;

    private OpenFiles() {}

    public static void main(String[] args) throws InterruptedException {
        FilledStore.compare(args, VALUE_BYTES, OpenFiles::isMet);
    }

    private static boolean isMet(FilledStore small, FilledStore large) throws IOException, InterruptedException {
        Map<String, Long> before = measure(small);
        Map<String, Long> after = measure(large);
        long files = after.get("openFiles") - before.get("openFiles");
        long sstables = after.get("sstables") - before.get("sstables");
        FilledStore.print("Open files: %+d (goal: at most %+d, the change in SSTables).", files, sstables);
        return files <= sstables;
    }

    private static Map<String, Long> measure(FilledStore store) throws IOException, InterruptedException {
        Map<String, Long> results = store.run(Step.READ);
        FilledStore.print(
                "%,d keys: %d open files, %d SSTables, %d value files.",
                store.keys(), results.get("openFiles"), results.get("sstables"), results.get("valueFiles"));
        return results;
    }
}
