package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.ProcFs;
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

    private static final int START_SECONDS = 300;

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
        try (LocalCluster nodes = LocalCluster.in(output.data(), cluster.nodes())) {
            List<KarafProcess> karafs = new ArrayList<>();
            for (int number = 1; number <= cluster.nodes(); number++) {
                KarafProcess karaf =
                        KarafProcess.unpack(distribution, output.data().resolve("karaf" + number));
                // Every release finds its key there.
                Files.copy(AnnulusBackend.clusterKey(cluster), karaf.home().resolve("etc/annulus.key"));
                // The data is deleted after the run, but the log must stay.
                Path log = cluster.log("karaf" + number);
                Files.createDirectories(log.getParent());
                Files.createSymbolicLink(karaf.home().resolve("console.log"), log);
                nodes.node(number - 1)
                        .set("annulus.node/rack", cluster.rack(number))
                        .spawnIn(karaf);
                karafs.add(karaf);
            }
            for (KarafProcess karaf : karafs) {
                karaf.await("kv:status --json", "\"serving\":true", START_SECONDS);
                karaf.await("kv:status --json", "\"membersUp\":" + cluster.nodes(), START_SECONDS);
            }
            TimeUnit.SECONDS.sleep(REST_STEPS * timing.warmUpSeconds());
            measure(nodes.children(), LENGTHENING * timing.windows() * timing.windowSeconds(), output);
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
                    .put("part", Options.label(ClusterOptions.Part.IDLE))
                    .put("percent_of_core", 100 * (last.cpuMicros() - first.cpuMicros()) / micros)
                    .put("jit_percent_of_core", 100 * compilerMicros / micros)
                    .put("node_memory_mib", ProcFs.memoryMib(first.pid(), "VmRSS"))
                    .appendTo(output.results());
        }
    }
}
