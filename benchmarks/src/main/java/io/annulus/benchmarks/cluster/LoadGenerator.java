package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.ChildProgram;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** The main class of the JVM that performs one {@link Run}. Its arguments are a {@link ClusterSpec}, the run's index and the user's options. */
public final class LoadGenerator {

    private final ClusterSpec cluster;
    private final ClusterOptions options;
    private final Run run;

    private LoadGenerator(List<String> words) {
        cluster = ClusterSpec.fromWords(words);
        options = ClusterOptions.parse(words.subList(ClusterSpec.WORDS + 1, words.size()));
        run = Run.plan(options).get(Integer.parseInt(words.get(ClusterSpec.WORDS)));
    }

    public static void main(String[] arguments) {
        ChildProgram.run(() -> new LoadGenerator(List.of(arguments)).generate());
    }

    private int generate() throws IOException, InterruptedException {
        Backend backend = cluster.contender().product().newBackend();
        Dataset dataset = new Dataset(options.keys(), options.valueBytes());
        Timing timing = options.timing();
        if (run.part() == ClusterOptions.Part.BUSY || run.part() == ClusterOptions.Part.JOBS) {
            Files.createDirectories(AnnulusBackend.backups(cluster));
        }
        try (LocalCluster nodes = backend.spawn(cluster, System.getProperty("java.class.path"))) {
            if (run.steps().isEmpty() && !run.killsNode()) {
                for (Result result : new BusyDay(cluster, nodes, dataset, timing).measure(run)) {
                    save(run.part(), result);
                }
                return 0;
            }
            Store store = backend.connect(cluster);
            WarmUp.writeAllKeys(store, dataset);
            for (Step step : run.warmUp()) {
                WarmUp.run(step, store, dataset, timing.warmUpSeconds());
            }
            for (Step step : run.steps()) {
                for (Result result : StepMeter.measure(step, store, dataset, timing, nodes)) {
                    save(run.part(), result.put("step", Options.label(step)));
                }
            }
            if (run.killsNode()) {
                save(ClusterOptions.Part.KILL, NodeKill.measure(store, dataset, timing, nodes));
            }
        }
        return 0;
    }

    private void save(ClusterOptions.Part part, Result result) throws IOException {
        result.put("part", Options.label(part))
                .put("store", Options.label(cluster.contender()))
                .put("nodes", Integer.toString(cluster.nodes()))
                .appendTo(cluster.output().results());
    }
}
