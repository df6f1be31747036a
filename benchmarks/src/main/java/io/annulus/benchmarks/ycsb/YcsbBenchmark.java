package io.annulus.benchmarks.ycsb;

import io.annulus.benchmarks.cluster.AnnulusBackend;
import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.harness.ClassPaths;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Results;
import io.annulus.benchmarks.harness.TextTable;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The main class of {@code benchmarks/ycsb}. Starts two nodes, runs the phases of YCSB on a third, and prints a summary. */
public final class YcsbBenchmark {

    private static final Duration PHASE_LIMIT = Duration.ofHours(25);

    private final YcsbOptions options;
    private final String classPath;
    private final OutputDirectory output;
    private final ClusterSpec cluster;

    private YcsbBenchmark(List<String> words) throws IOException {
        options = YcsbOptions.parse(words);
        classPath = ClassPaths.annulus(options.checkout().orElseGet(ClassPaths::ownCheckout));
        output = OutputDirectory.create(options.out(), "ycsb");
        cluster = options.cluster(output);
    }

    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = List.of(arguments);
        Program.runCommand(YcsbOptions.USAGE, words, () -> new YcsbBenchmark(words).run());
    }

    private int run() throws IOException, InterruptedException {
        LocalCluster nodes = new AnnulusBackend().spawn(cluster, classPath);
        try (nodes) {
            runPhase("load", 0, options.loadArguments());
            for (CoreWorkload workload : options.workloads()) {
                runPhase(Options.label(workload), options.warmUpSeconds(), options.runArguments(workload));
            }
        }
        Directories.deleteTree(output.data());
        Results results = Results.read(output.results());
        output.publish(report(results));
        return results.sum("failed") > 0 ? 1 : 0;
    }

    private void runPhase(String name, int warmUpSeconds, List<String> clientArguments)
            throws IOException, InterruptedException {
        System.err.println("Running YCSB phase " + name + ".");
        List<String> arguments = Stream.concat(Stream.of(Integer.toString(warmUpSeconds)), clientArguments.stream())
                .toList();
        Path log = output.log("ycsb-" + name);
        Result result = YcsbOutput.parse(
                ChildProcess.run(cluster.generatorCommand(classPath, YcsbPhase.class, arguments), log, PHASE_LIMIT));
        // The client exits with 0 after most errors.
        if (!(result.number("ops_per_s") > 0)) {
            throw new IOException("YCSB completed no operation. See " + log + ".");
        }
        result.put("phase", name).appendTo(output.results());
    }

    private static String report(Results results) {
        TextTable table = new TextTable(List.of(
                "Phase",
                "Ops/s",
                "Failed",
                "Insert p99 us",
                "Read p99 us",
                "Update p99 us",
                "Read-modify-write p99 us"));
        for (Result result : results.all()) {
            table.add(
                    List.of(result.label("phase")),
                    Stream.of(
                                    "ops_per_s",
                                    "failed",
                                    "insert_p99_us",
                                    "read_p99_us",
                                    "update_p99_us",
                                    "read_modify_write_p99_us")
                            .mapToDouble(result::number)
                            .toArray());
        }
        return table.render("YCSB. The logs hold the full output of each phase.");
    }
}
