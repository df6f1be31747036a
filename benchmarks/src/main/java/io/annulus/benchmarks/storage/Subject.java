package io.annulus.benchmarks.storage;

import io.annulus.benchmarks.harness.Machine;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Threads;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/** An engine with the data of one group. One thread opens and closes it; workers use it concurrently in between. */
final class Subject implements AutoCloseable {

    private static final long EVICT_LIMIT_SECONDS = 600;

    /** Writes back the files, and then asks the kernel to drop their pages, which it does only for clean ones. */
    private static final String EVICT =
            "sync -f . && find . -type f -exec dd if={} iflag=nocache count=0 status=none ';'";

    private final EngineKind kind;
    private final Group group;
    private final OutputDirectory output;
    private final Records records;

    /** Keys from 0 up to this number exist. Inserting workers advance it and reading workers read it. */
    private final AtomicLong keyCount = new AtomicLong();

    private Engine engine;

    /** Loads the engine's code without opening it. */
    Subject(EngineKind kind, Group group, OutputDirectory output) {
        this.kind = kind;
        this.group = group;
        this.output = output;
        records = new Records(group.valueBytes());
        engine = kind.create();
    }

    void open() throws IOException {
        engine.open(Files.createDirectories(directory()), group.settings());
    }

    void reopen() throws IOException {
        close();
        open();
    }

    void reopenEmpty() throws IOException {
        close();
        Directories.deleteTree(directory());
        keyCount.set(0);
        open();
    }

    /** Reopens the engine with none of its files in the page cache. */
    void reopenCold() throws IOException, InterruptedException {
        close();
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", EVICT).directory(directory().toFile());
        try (ChildProcess evict = ChildProcess.start(builder, output.log("evict"))) {
            evict.awaitSuccess(Duration.ofSeconds(EVICT_LIMIT_SECONDS));
        }
        open();
    }

    /** Writes every key of the group without measuring. */
    void fill(int threads) throws IOException, InterruptedException {
        List<Callable<Long>> writers = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            long first = thread;
            writers.add(() -> {
                for (long number = first; number < group.keys(); number += threads) {
                    engine.put(records.key(number), records.value(number, 1));
                }
                return first;
            });
        }
        Threads.runAll(writers);
        keyCount.set(group.keys());
    }

    /** Allocated disk space, which is less than the file sizes if files are sparse. */
    long diskBytes() throws IOException, InterruptedException {
        return Machine.kilobytes(directory()) << 10;
    }

    Engine engine() {
        return engine;
    }

    Group group() {
        return group;
    }

    Records records() {
        return records;
    }

    AtomicLong keyCount() {
        return keyCount;
    }

    /** Closes the engine. The next {@link #open} uses a new instance. */
    @Override
    public void close() throws IOException {
        engine.close();
        engine = kind.create();
    }

    private Path directory() {
        return output.data().resolve("store");
    }
}
