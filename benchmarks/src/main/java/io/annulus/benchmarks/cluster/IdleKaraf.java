package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Arguments;
import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.ProcFs;
import io.annulus.benchmarks.harness.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures the CPU use of the nodes of a Karaf cluster that receives no requests. */
final class IdleKaraf {

    /** An idle node runs its timers so rarely that the JIT compiler keeps working on them for minutes. */
    private static final long REST_STEPS = 15;

    /** Linux reports CPU time in units of 10 ms, which is too coarse for an idle node in the usual measurement time. */
    private static final int LENGTHENING = 4;

    /** The CPU time of a node so far. */
    private record Sample(long pid, long nanos, long cpuMicros, long compilerMicros) {

        static Sample of(long pid) throws IOException {
            return new Sample(pid, System.nanoTime(), ProcFs.cpuMicros(pid), ProcFs.compilerMicros(pid));
        }
    }

    private IdleKaraf() {}

    /** The Karaf distribution of a built checkout. */
    static Path distribution(Path checkout) throws IOException {
        Path target = checkout.resolve("karaf-assembly/target");
        try (Stream<Path> files = Files.isDirectory(target) ? Files.list(target) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("The part 'idle' needs the Karaf distribution in "
                            + target + ". Run 'mvn -DskipTests package' in that checkout, or choose other --parts."));
        }
    }

    /** Starts three nodes, lets them rest for {@link #REST_STEPS} warm-up steps, and saves one result per node. */
    static void measure(Path distribution, Timing timing, OutputDirectory output)
            throws IOException, InterruptedException {
        ClusterSpec cluster = new ClusterSpec(Contender.ANNULUS, 3, Network.LOOPBACK, output);
        List<ChildProcess> processes = new ArrayList<>();
        try {
            for (int number = 1; number <= cluster.nodes(); number++) {
                processes.add(new KarafNode(cluster, number).start(distribution));
            }
            for (int number = 1; number <= cluster.nodes(); number++) {
                processes.get(number - 1).awaitReady(new KarafNode(cluster, number)::isServing);
            }
            TimeUnit.SECONDS.sleep(REST_STEPS * timing.warmUpSeconds());
            measure(processes, LENGTHENING * timing.windows() * timing.windowSeconds(), output);
        } finally {
            processes.forEach(ChildProcess::kill);
        }
    }

    private static void measure(List<ChildProcess> processes, int seconds, OutputDirectory output)
            throws IOException, InterruptedException {
        List<Sample> before = new ArrayList<>();
        for (ChildProcess process : processes) {
            before.add(Sample.of(process.pid()));
        }
        TimeUnit.SECONDS.sleep(seconds);
        for (Sample first : before) {
            Sample last = Sample.of(first.pid());
            double micros = (last.nanos() - first.nanos()) / 1e3;
            double compilerMicros = Math.max(0, last.compilerMicros() - first.compilerMicros());
            new Result()
                    .put("part", Arguments.label(ClusterOptions.Part.IDLE))
                    .put("percent_of_core", 100 * (last.cpuMicros() - first.cpuMicros()) / micros)
                    .put("jit_percent_of_core", 100 * compilerMicros / micros)
                    .put("node_memory_mib", ProcFs.memoryMib(first.pid(), "VmRSS"))
                    .appendTo(output.results());
        }
    }
}
