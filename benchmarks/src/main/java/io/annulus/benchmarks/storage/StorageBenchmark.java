package io.annulus.benchmarks.storage;

import io.annulus.benchmarks.harness.ClassPaths;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Results;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.JavaCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The main class of {@code benchmarks/storage}. Runs each group once per engine and repetition, and prints the report. */
public final class StorageBenchmark {

    private static final Duration GROUP_LIMIT = Duration.ofHours(1);

    private final StorageOptions options;
    private final OutputDirectory output;
    private final List<String> failures = new ArrayList<>();

    private StorageBenchmark(List<String> words) throws IOException {
        options = StorageOptions.parse(words);
        output = OutputDirectory.create(options.out(), "storage");
    }

    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = List.of(arguments);
        Program.runCommand(StorageOptions.USAGE, words, () -> new StorageBenchmark(words).run());
    }

    private int run() throws IOException, InterruptedException {
        if (!options.engines().stream().allMatch(EngineKind::isAnnulus)) {
            ClassPaths.build(ClassPaths.PEERS, output);
        }
        List<EngineKind> order = new ArrayList<>(options.engines());
        for (int repetition = 1; repetition <= options.repetitions(); repetition++) {
            for (Group group : options.groups()) {
                for (EngineKind engine : order) {
                    attempt(engine, group, group.name() + "-" + Options.label(engine) + "-" + repetition);
                }
            }
            Collections.rotate(order, -1);
        }
        Results results = Results.read(output.results());
        output.publish(new StorageReport(results, options.engines().get(0), options.statistic()).render()
                + String.join("", failures));
        return failures.isEmpty() && !(results.sum("wrong") > 0) ? 0 : 1;
    }

    /** A failed group is reported at the end, so that it does not cost the results of the others. */
    private void attempt(EngineKind engine, Group group, String name) throws IOException, InterruptedException {
        System.err.println("Measuring " + name + ".");
        try {
            if (group.isRecovery()) {
                try (ChildProcess fill = ChildProcess.start(
                        command(EngineProcess.Task.FILL, engine, group), output.log(name + "-fill"))) {
                    fill.awaitOutput(EngineProcess.FILLED);
                }
            }
            EngineProcess.Task task = group.isRecovery() ? EngineProcess.Task.RECOVER : EngineProcess.Task.MEASURE;
            ChildProcess.run(command(task, engine, group), output.log(name), GROUP_LIMIT);
        } catch (IOException e) {
            System.err.println(e.getMessage());
            failures.add("\nMeasuring " + name + " failed. " + e.getMessage() + "\n");
        }
        Directories.deleteTree(output.data());
    }

    private List<String> command(EngineProcess.Task task, EngineKind engine, Group group) throws IOException {
        List<String> jvmOptions = new ArrayList<>(List.of("-Xmx1g", "-XX:+UseG1GC"));
        jvmOptions.addAll(JavaCommand.opens("java.base/java.lang", "java.base/java.nio", "java.base/sun.nio.ch"));
        jvmOptions.addAll(options.jvmOptions());
        return JavaCommand.of(
                output.data().resolve("tmp"),
                jvmOptions,
                engine.isAnnulus() ? ClassPaths.annulus(ClassPaths.ownCheckout()) : ClassPaths.peers(),
                EngineProcess.class.getName(),
                List.of(
                        task.name(),
                        engine.name(),
                        options.profile().name(),
                        group.name(),
                        output.root().toString(),
                        options.workloads().stream().map(Workload::name).collect(Collectors.joining(","))));
    }
}
