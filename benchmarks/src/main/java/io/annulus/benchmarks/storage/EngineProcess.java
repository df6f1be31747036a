package io.annulus.benchmarks.storage;

import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.ChildProgram;
import io.annulus.rig.process.ProcFs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The main class of the JVM that runs one engine. Its arguments are the task, engine, profile, group, output directory and workloads. */
public final class EngineProcess {

    /** Printed by {@link Task#FILL} when all writes are acknowledged. */
    static final String FILLED = "All writes are acknowledged.";

    private static final int FILL_THREADS = 8;

    private final EngineKind kind;
    private final Group group;
    private final OutputDirectory output;

    /** What the process does. */
    enum Task {
        /** Measures the cells of the group. */
        MEASURE,
        /** Writes the keys of the group, fewer than fill the write buffer, and waits to be killed. */
        FILL,
        /** Times opening the store up to its first read, and then verifies every key. */
        RECOVER
    }

    private EngineProcess(String[] arguments) {
        kind = EngineKind.valueOf(arguments[1]);
        group = Profile.valueOf(arguments[2]).groups().stream()
                .filter(candidate -> candidate.name().equals(arguments[3]))
                .findFirst()
                .orElseThrow()
                .limitedTo(Stream.of(arguments[5].split(","))
                        .map(Workload::valueOf)
                        .toList())
                .adaptedTo(kind);
        output = new OutputDirectory(Path.of(arguments[4]));
    }

    public static void main(String[] arguments) {
        ChildProgram.run(() -> new EngineProcess(arguments).run(Task.valueOf(arguments[0])));
    }

    private int run(Task task) throws IOException, InterruptedException {
        Subject subject = new Subject(kind, group, output);
        switch (task) {
            case MEASURE -> measure(subject);
            case FILL -> fill(subject);
            case RECOVER -> recover(subject);
        }
        subject.close();
        return 0;
    }

    private void measure(Subject subject) throws IOException, InterruptedException {
        subject.open();
        ContractCheck.run(subject);
        CellMeter meter = new CellMeter(subject);
        for (Cell cell : group.cells()) {
            save(meter.measure(cell));
        }
    }

    private static void fill(Subject subject) throws IOException, InterruptedException {
        subject.open();
        subject.fill(FILL_THREADS);
        System.out.println(FILLED);
        ChildProgram.awaitKill();
    }

    private void recover(Subject subject) throws IOException {
        Records records = subject.records();
        long startNanos = System.nanoTime();
        subject.open();
        subject.engine().get(records.key(group.keys() - 1));
        double millis = (System.nanoTime() - startNanos) / 1e6;
        long lost = 0;
        for (long number = 0; number < group.keys(); number++) {
            lost += records.isValueOf(number, subject.engine().get(records.key(number))) ? 0 : 1;
        }
        save(new Result()
                .put("workload", StorageReport.RECOVER)
                .put("threads", "1")
                .put("keys", group.keys())
                .put("recovery_ms", millis)
                .put("wrong", lost)
                .put("peak_memory_mib", ProcFs.memoryMib(ProcessHandle.current().pid(), "VmHWM")));
    }

    private void save(Result result) throws IOException {
        result.put("engine", Options.label(kind))
                .put("group", group.name())
                .put("durability", Options.label(group.durability()))
                .appendTo(output.results());
    }
}
