package io.annulus.benchmarks.consensus;

import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.benchmarks.harness.DelayRelay;
import io.annulus.benchmarks.harness.JavaCommand;
import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusConfig;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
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

    private final Path directory;
    private final DelayRelay relay;
    private final long endNanos;
    private final int[] bound = new int[NODES];
    private final int[] advertised = new int[NODES];
    private final ChildProcess[] nodes = new ChildProcess[NODES];
    private final List<ChildProcess> incarnations = new ArrayList<>();
    private int faults;

    private ContendedIncrements(Path directory, DelayRelay relay, int seconds) {
        this.directory = directory;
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
            try (DelayRelay relay = new DelayRelay()) {
                ContendedIncrements run = new ContendedIncrements(directory, relay, seconds);
                run.startAll();
                run.injectFaults();
                return run.judge() ? 0 : 1;
            }
        });
    }

    private void startAll() throws IOException, InterruptedException {
        AnnulusConfig.createClusterKey(directory.resolve("cluster.key"));
        List<DatagramSocket> reserved = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            reserved.add(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
            bound[i] = reserved.get(i).getLocalPort();
            advertised[i] = relay.portFor(bound[i]);
        }
        reserved.forEach(DatagramSocket::close);
        for (int i = 0; i < NODES; i++) {
            start(i);
        }
        awaitLine(IncrementingNode.SERVING);
    }

    private void start(int node) throws IOException {
        String seeds =
                Arrays.stream(advertised).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<String> options = new ArrayList<>(List.of("-Xmx768m"));
        options.addAll(JavaCommand.opens("java.base/java.lang"));
        List<String> command = JavaCommand.of(
                directory.resolve("tmp"),
                options,
                System.getProperty("java.class.path"),
                IncrementingNode.class.getName(),
                List.of(
                        directory.toString(),
                        "node" + node,
                        "" + incarnations.size(),
                        "" + bound[node],
                        "" + advertised[node],
                        seeds,
                        "" + endNanos));
        // The child stays in this working directory, because the class path may be relative.
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Path.of("").toAbsolutePath().toFile());
        nodes[node] = ChildProcess.start(builder, directory.resolve("process" + incarnations.size() + ".log"));
        incarnations.add(nodes[node]);
    }

    /** Every nine faults, each node has had each kind. */
    private void injectFaults() throws IOException, InterruptedException {
        for (; endNanos - System.nanoTime() > TimeUnit.SECONDS.toNanos(2 * FAULT_SECONDS); faults++) {
            TimeUnit.SECONDS.sleep(FAULT_SECONDS);
            int node = (faults + faults / NODES) % NODES;
            switch (faults % 3) {
                case 0 -> {
                    nodes[node].kill();
                    start(node);
                    awaitLine(IncrementingNode.SERVING);
                }
                case 1 -> {
                    signal("-STOP", node);
                    TimeUnit.SECONDS.sleep(FAULT_SECONDS);
                    signal("-CONT", node);
                }
                default -> {
                    relay.cut(advertised[node]);
                    TimeUnit.SECONDS.sleep(FAULT_SECONDS);
                    relay.cut(0);
                }
            }
        }
        awaitLine(IncrementingNode.DONE);
    }

    private void signal(String signal, int node) throws IOException, InterruptedException {
        ChildProcess.run(
                List.of("sh", "-c", "kill " + signal + " " + nodes[node].pid()),
                directory.resolve("signal.log"),
                Duration.ofMinutes(1));
    }

    private void awaitLine(String line) throws IOException, InterruptedException {
        for (ChildProcess node : nodes) {
            node.awaitReady(() -> node.output().lines().anyMatch(line::equals));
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
        Path history = directory.resolve("history.jsonl");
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
