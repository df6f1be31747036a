package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.ClassPaths;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Results;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The main class of {@code benchmarks/cluster}. Performs the runs one after another and prints the report. */
public final class ClusterBenchmark {

    /** The time a run may take for starting its nodes and writing the keys. */
    private static final Duration SETUP_LIMIT = Duration.ofMinutes(30);

    private final List<String> words;
    private final ClusterOptions options;
    private final Path checkout;
    private final String annulusClassPath;
    private final Optional<Path> karaf;
    private final OutputDirectory output;
    private final List<String> failures = new ArrayList<>();

    /** A measurement that uses the data directory. */
    private interface Measurement {
        void run() throws IOException, InterruptedException;
    }

    private ClusterBenchmark(List<String> words) throws IOException {
        this.words = words;
        options = ClusterOptions.parse(words);
        checkout = options.checkout().orElseGet(ClassPaths::ownCheckout);
        annulusClassPath = ClassPaths.annulus(checkout);
        karaf = options.measuresIdle() ? Optional.of(IdleKaraf.distribution(checkout)) : Optional.empty();
        output = OutputDirectory.create(options.out(), "cluster");
    }

    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = List.of(arguments);
        Program.runCommand(ClusterOptions.USAGE, words, () -> new ClusterBenchmark(words).run());
    }

    private int run() throws IOException, InterruptedException {
        List<Run> runs = Run.plan(options);
        buildPeers(runs.stream().map(run -> run.contender().product()).toList());
        long startNanos = System.nanoTime();
        for (Run run : runs) {
            String name = Options.label(run.contender()) + " on " + run.nodes() + " nodes";
            attempt(name, () -> generateLoad(run, runs.indexOf(run)));
        }
        if (karaf.isPresent()) {
            attempt("idle Karaf nodes", () -> IdleKaraf.measure(karaf.get(), options.timing(), output));
        }
        Results results = Results.read(output.results());
        output.publish(heading(System.nanoTime() - startNanos)
                + new ClusterReport(results).render()
                + String.join("", failures));
        return failures.isEmpty() && !(results.sum("wrong") > 0) ? 0 : 1;
    }

    private void buildPeers(List<Product> products) throws IOException, InterruptedException {
        if (products.stream().anyMatch(product -> product != Product.ANNULUS)) {
            ClassPaths.build(ClassPaths.PEERS, output);
        }
        if (products.contains(Product.CASSANDRA)) {
            ClassPaths.build(ClassPaths.CASSANDRA_SERVER, output);
        }
    }

    /** A failed measurement is reported at the end, so that it does not cost the results of the others. */
    private void attempt(String name, Measurement measurement) throws IOException, InterruptedException {
        System.err.println("Measuring " + name + ".");
        try {
            measurement.run();
        } catch (IOException e) {
            System.err.println(e.getMessage());
            failures.add("\nMeasuring " + name + " failed. " + e.getMessage() + "\n");
        }
        Directories.deleteTree(output.data());
    }

    private void generateLoad(Run run, int index) throws IOException, InterruptedException {
        ClusterSpec cluster = new ClusterSpec(run.contender(), run.nodes(), options.network(), output);
        String classPath = run.contender().product() == Product.ANNULUS ? annulusClassPath : ClassPaths.peers();
        List<String> arguments = Stream.concat(Stream.of(Integer.toString(index)), words.stream())
                .toList();
        List<String> command = cluster.generatorCommand(classPath, LoadGenerator.class, arguments);
        Duration limit = SETUP_LIMIT.plusSeconds((long) run.loadSeconds(options.timing()));
        ChildProcess.run(options.network().enter(command), cluster.log("generator"), limit);
    }

    private String heading(long elapsedNanos) {
        return String.format(
                Locale.ROOT,
                "Annulus from %s, %,d keys, values of %,d bytes, network %s, %d cores, Java %s. The run took %d s.%n",
                checkout,
                options.keys(),
                options.valueBytes(),
                Options.label(options.network()),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                TimeUnit.NANOSECONDS.toSeconds(elapsedNanos));
    }
}
