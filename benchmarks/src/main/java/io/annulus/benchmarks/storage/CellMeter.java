package io.annulus.benchmarks.storage;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Threads;
import io.annulus.benchmarks.harness.Zipfian;
import io.annulus.rig.load.LatencyHistogram;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.ProcFs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Measures the cells of one group, in order. One thread. */
final class CellMeter {

    private static final int REFILL_THREADS = 4;
    private static final int WARM_UP_LENGTHS = 3;

    private final long pid = ProcessHandle.current().pid();
    private final Subject subject;
    private final Zipfian zipfian;
    private long version;
    private boolean hasWarmedUpReads;

    CellMeter(Subject subject) {
        this.subject = subject;
        zipfian = new Zipfian(subject.group().keys());
    }

    Result measure(Cell cell) throws IOException, InterruptedException {
        if (cell.workload().isFill()) {
            subject.reopenEmpty();
        } else if (cell.workload() == Workload.READCOLD) {
            subject.reopenCold();
        } else if (cell.workload().readsWarm() && !hasWarmedUpReads) {
            // Otherwise the first read workload would pay for filling the block cache and compiling the read path.
            runWorkers(new Cell(Workload.READUNIFORM, 1, WARM_UP_LENGTHS * cell.seconds()), new Result());
            hasWarmedUpReads = true;
        }
        Result result = new Result()
                .put("workload", Options.label(cell.workload()))
                .put("threads", Integer.toString(cell.threads()));
        ProcFs.resetPeakMemory(pid);
        long diskBytesBefore = ProcFs.io(pid, "write_bytes");
        long cpuMicrosBefore = ProcFs.cpuMicros(pid);
        List<Worker> workers = runWorkers(cell, result);
        double operations = result.number("ops");
        long userBytes =
                workers.stream().mapToLong(worker -> worker.writes().count()).sum()
                        * subject.group().recordBytes();
        if (userBytes > 0) {
            // The flushes and compactions that the writes cause count toward their cost.
            subject.engine().settle();
        }
        result.put("cpu_us_per_op", (ProcFs.cpuMicros(pid) - cpuMicrosBefore) / operations);
        if (userBytes > 0) {
            double liveKeys =
                    cell.workload().isFill() ? operations : subject.keyCount().get();
            result.put("write_amplification", (ProcFs.io(pid, "write_bytes") - diskBytesBefore) / (double) userBytes)
                    .put(
                            "space_amplification",
                            subject.diskBytes() / (liveKeys * subject.group().recordBytes()));
        }
        if (cell.workload().isFill()) {
            completeFill(operations, result);
        }
        return result.put("peak_memory_mib", ProcFs.memoryMib(pid, "VmHWM")).put("load_average", ProcFs.loadAverage());
    }

    private List<Worker> runWorkers(Cell cell, Result result) throws IOException, InterruptedException {
        version++;
        int count = cell.threads() + (cell.workload() == Workload.READWHILEWRITING ? 1 : 0);
        List<Worker> workers = new ArrayList<>();
        List<Callable<Long>> tasks = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            Worker worker = new Worker(subject, cell, zipfian, version, index);
            workers.add(worker);
            tasks.add(index < cell.threads() ? worker::run : worker::runBackgroundWriter);
        }
        long elapsedNanos = Collections.max(Threads.runAll(tasks));
        long operations = workers.stream().mapToLong(Worker::operations).sum();
        result.put("ops", operations)
                .put("ops_per_s", operations * 1e9 / elapsedNanos)
                .put("wrong", workers.stream().mapToLong(Worker::wrong).sum());
        merge(workers, Worker::reads).report("read", result::put);
        merge(workers, Worker::writes).report("write", result::put);
        return workers;
    }

    /** If a fill ran out of time, writes the rest, so that the following cells see the same data in every engine. */
    private void completeFill(double written, Result result) throws IOException, InterruptedException {
        if (written < subject.group().keys()) {
            result.put("note", "stopped at the time limit");
            subject.fill(REFILL_THREADS);
            subject.engine().settle();
        }
        subject.keyCount().set(subject.group().keys());
    }

    private static LatencyHistogram merge(List<Worker> workers, Function<Worker, LatencyHistogram> kind) {
        LatencyHistogram all = LatencyHistogram.local();
        workers.stream().map(kind).forEach(all::add);
        return all;
    }
}
