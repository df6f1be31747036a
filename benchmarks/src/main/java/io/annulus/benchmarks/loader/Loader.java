package io.annulus.benchmarks.loader;

import static io.annulus.rig.sim.TestData.bytes;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.load.LoadDriver;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.NodeProgram;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;

/** Puts every line of an input at W=2 and reads all back at R=2; exits with 1 when a line is missing or different. */
public final class Loader {

    private static final int RETRIES = 20;

    private final LoaderOptions options;
    private final List<String> lines;
    private final LongAdder retried = new LongAdder();

    private Loader(LoaderOptions options) throws IOException {
        this.options = options;
        this.lines = Lines.of(options.input());
    }

    public static void main(String[] arguments) throws Exception {
        Loader loader =
                Program.parseOrExit(LoaderOptions.USAGE, arguments, () -> new Loader(LoaderOptions.parse(arguments)));
        System.exit(loader.run() ? 0 : 1);
    }

    private boolean run() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(options.state(), options.nodes())
                .withProgram(NodeProgram.class, List.of("-Xmx512m", Program.OPENS))
                .set("annulus.keyspace-default/copies", Math.min(3, options.nodes()))) {
            // The rig counts from 0, so its first node is the last one here.
            for (int number = 1; number <= options.nodes(); number++) {
                cluster.node(number % options.nodes())
                        .set("annulus.node/name", "node" + number)
                        .set("annulus.node/rack", "rack" + number)
                        .in(options.state().resolve("node" + number));
            }
            AnnulusNode first = cluster.node(1 % options.nodes()).start().embedded();
            cluster.spawn();
            boolean isComplete = load(first.keyspace("default"), cluster.node(0));
            for (LocalNode node : cluster.nodes()) {
                node.stop();
            }
            return isComplete;
        }
    }

    private boolean load(Keyspace keyspace, LocalNode victim) {
        int quorum = Math.min(2, options.nodes());
        LongAdder missing = new LongAdder();
        LongAdder different = new LongAdder();
        System.out.printf(
                Locale.ROOT,
                "%,d distinct lines, %d nodes, W=%d, R=%d%n",
                lines.size(),
                options.nodes(),
                quorum,
                quorum);
        LoadDriver.Outcome puts = forEachLine(i -> {
            nemesis(victim, i);
            return put(keyspace, lines.get(i), i, quorum);
        });
        System.out.printf(
                Locale.ROOT,
                "put: %,d in %.1f s, %,.0f ops/s, %,d retried, %,d failed%n",
                puts.operations(),
                puts.seconds(),
                puts.perSecond(),
                retried.sum(),
                puts.failures().total());
        LoadDriver.Outcome gets =
                forEachLine(i -> get(keyspace, lines.get(i), quorum, RETRIES).thenAccept(result -> {
                    if (result.values().isEmpty()) {
                        missing.increment();
                    } else if (!result.values().stream().allMatch(value -> Arrays.equals(value, valueOf(i)))) {
                        different.increment();
                    }
                }));
        System.out.printf(
                Locale.ROOT,
                "get: %,d in %.1f s, %,.0f ops/s, %,d failed%n",
                gets.operations(),
                gets.seconds(),
                gets.perSecond(),
                gets.failures().total());
        System.out.printf(Locale.ROOT, "missing %,d, different %,d%n", missing.sum(), different.sum());
        return puts.failures().total() + gets.failures().total() + missing.sum() + different.sum() == 0;
    }

    private LoadDriver.Outcome forEachLine(IntFunction<CompletionStage<?>> operation) {
        LoadDriver.Outcome outcome = LoadDriver.run(lines.size(), options.inFlight(), operation);
        outcome.failures().lines().forEach(System.err::println);
        return outcome;
    }

    private void nemesis(LocalNode victim, int index) {
        if (!options.kill()) {
            return;
        }
        try {
            if (index == lines.size() / 3) {
                System.out.printf(Locale.ROOT, "kill -9 of node %d at line %,d%n", options.nodes(), index);
                victim.kill();
            } else if (index == lines.size() / 3 * 2) {
                System.out.printf(Locale.ROOT, "restart of node %d at line %,d%n", options.nodes(), index);
                victim.spawn();
            }
        } catch (IOException e) {
            throw new IllegalStateException("node " + options.nodes() + " could not be restarted", e);
        }
    }

    private CompletionStage<WriteResult> put(Keyspace keyspace, String line, int index, int acks) {
        byte[] value = valueOf(index);
        return keyspace.put(bytes(line), value, WriteOptions.acks(acks))
                .exceptionallyCompose(failure -> again(keyspace, line, value, acks, RETRIES));
    }

    /** A put that failed may have been applied, so the next one replaces what is there. */
    private CompletionStage<WriteResult> again(Keyspace keyspace, String line, byte[] value, int acks, int tries) {
        retried.increment();
        CompletionStage<WriteResult> next = keyspace.update(
                bytes(line), values -> Optional.of(value), ReadOptions.of(acks), WriteOptions.acks(acks));
        return tries == 1 ? next : next.exceptionallyCompose(failure -> again(keyspace, line, value, acks, tries - 1));
    }

    private CompletionStage<ReadResult> get(Keyspace keyspace, String line, int replicas, int tries) {
        CompletionStage<ReadResult> result = keyspace.get(bytes(line), ReadOptions.of(replicas));
        return tries == 1 ? result : result.exceptionallyCompose(failure -> get(keyspace, line, replicas, tries - 1));
    }

    private byte[] valueOf(int index) {
        return bytes(index + ":" + lines.get(index));
    }
}
