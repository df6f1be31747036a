package io.annulus.benchmarks.consensus;

import io.annulus.benchmarks.harness.Program;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Relay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Has 30 clients on three real nodes increment one value by compare-and-set, while nodes are killed, paused and cut off. */
public final class ContendedIncrements {
    private static final String USAGE = """
            Arguments: SECONDS DIRECTORY
            Runs three nodes on loopback in a new folder in DIRECTORY, and writes their clients' history there as JSON lines.
            Exits with 1 if the history is not linearizable.
            """;
    private static final int NODES = 3;
    private static final int FAULT_SECONDS = 4;
    private static final int LEAST_SECONDS = 30;
    private static final int MOST_SECONDS = 600;

    private final LocalCluster cluster;
    private final Relay relay;
    private final long endNanos;
    private final List<ChildProcess> incarnations = new ArrayList<>();
    private int faults;

    private ContendedIncrements(LocalCluster cluster, Relay relay, int seconds) {
        this.cluster = cluster;
        this.relay = relay;
        this.endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    }

    public static void main(String[] args) throws InterruptedException {
        Program.runCommand(USAGE, List.of(args), () -> {
            int seconds = args.length == 2 ? Integer.parseInt(args[0]) : 0;
            if (seconds < LEAST_SECONDS || seconds > MOST_SECONDS) {
                throw new IllegalArgumentException("Expected " + LEAST_SECONDS + " to " + MOST_SECONDS
                        + " seconds and a directory, but got " + List.of(args) + ".");
            }
            Path directory = Files.createTempDirectory(
                    Files.createDirectories(Path.of(args[1]).toAbsolutePath()), "increments");
            try (Relay relay = new Relay();
                    LocalCluster cluster = LocalCluster.in(directory, NODES)
                            .withClusterKey()
                            .withKeyspace("totals", "linearizable")
                            .withProgram(IncrementingNode.class, List.of("-Xmx768m", Program.OPENS))
                            .through(relay::portFor)) {
                ContendedIncrements run = new ContendedIncrements(cluster, relay, seconds);
                run.start(cluster.nodes());
                run.injectFaults();
                return run.judge() ? 0 : 1;
            }
        });
    }

    private void start(List<LocalNode> nodes) throws IOException, InterruptedException {
        for (LocalNode node : nodes) {
            node.property(IncrementingNode.INCARNATION, incarnations.size())
                    .property(IncrementingNode.END_NANOS, endNanos);
            incarnations.add(node.spawn().process());
        }
        cluster.awaitServing();
    }

    /** Every nine faults, each node has had each kind. */
    private void injectFaults() throws IOException, InterruptedException {
        for (; endNanos - System.nanoTime() > TimeUnit.SECONDS.toNanos(2 * FAULT_SECONDS); faults++) {
            TimeUnit.SECONDS.sleep(FAULT_SECONDS);
            LocalNode node = cluster.node((faults + faults / NODES) % NODES);
            switch (faults % 3) {
                case 0 -> start(List.of(node.kill()));
                case 1 -> {
                    node.process().signal("STOP");
                    TimeUnit.SECONDS.sleep(FAULT_SECONDS);
                    node.process().signal("CONT");
                }
                default -> {
                    relay.deafen(node.port());
                    TimeUnit.SECONDS.sleep(FAULT_SECONDS);
                    relay.heal();
                }
            }
        }
        for (LocalNode node : cluster.nodes()) {
            node.ask("finish");
        }
    }

    private boolean judge() throws IOException {
        List<Call> calls = new ArrayList<>();
        for (ChildProcess process : incarnations) {
            process.kill();
            String output = process.output();
            // A kill can cut the last line.
            output.substring(0, output.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> line.startsWith(Call.PREFIX))
                    .map(Call::parse)
                    .forEach(calls::add);
        }
        calls.sort(Comparator.comparingLong(Call::nanos));
        Path history = cluster.directory().resolve("history.jsonl");
        Files.write(
                history,
                Stream.concat(
                                Stream.of("{\"type\":\"meta\",\"mode\":\"register\",\"n\":3,\"r\":2,\"w\":2}"),
                                calls.stream().map(Call::json))
                        .toList());
        ChainCheck check = new ChainCheck(calls);
        check.violations().forEach(System.out::println);
        System.out.println(String.format(
                Locale.ROOT,
                "%,d operations under %d faults. Total %,d: %,d acknowledged increments, and %,d of %,d whose outcome was unknown. %d violations. History: %s",
                calls.stream().filter(Call::isInvoke).count(),
                faults,
                check.total(),
                check.acknowledged(),
                check.total() - check.acknowledged(),
                calls.stream()
                        .filter(call -> !call.written().isEmpty())
                        .mapToLong(call -> call.isInvoke() ? 1 : call.type().equals("info") ? 0 : -1)
                        .sum(),
                check.violations().size(),
                history));
        return check.violations().isEmpty() && check.acknowledged() > 0;
    }
}
