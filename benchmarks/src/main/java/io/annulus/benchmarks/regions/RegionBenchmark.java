package io.annulus.benchmarks.regions;

import io.annulus.api.region.LinkStatus;
import io.annulus.benchmarks.harness.JavaCommand;
import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints the rows of {@code benchmarks/regions} for two rings of three nodes, each node a process. The arguments are a directory, the program
 * {@code long-link}, the two namespaces and the {@link RegionOptions}.
 */
public final class RegionBenchmark {
    private static final List<String> HOSTS = List.of("10.78.0.1", "10.78.0.2");
    private static final int NODES = 3;
    private static final int WINDOW_WRITES = 30 * SteadyWrites.PER_SECOND;
    private static final int KEY_AND_VALUE_BYTES = SteadyWrites.key(0).length + SteadyWrites.VALUE_BYTES;

    private final Path directory;
    private final List<String> namespaces;
    private final List<Puppet> east = new ArrayList<>();
    private final List<Puppet> west = new ArrayList<>();
    private final Puppet line;
    private int written;

    private RegionBenchmark(Path directory, String longLink, List<String> namespaces) throws IOException {
        this.directory = directory;
        this.namespaces = namespaces;
        this.line = new Puppet(
                List.of(longLink, "80", namespaces.get(0), HOSTS.get(0), namespaces.get(1), HOSTS.get(1)),
                directory.resolve("link.log"));
    }

    public static void main(String[] arguments) throws InterruptedException {
        Program.runCommand("", List.of(), () -> {
            RegionOptions options = RegionOptions.parse(List.of(arguments).subList(4, arguments.length));
            RegionBenchmark benchmark =
                    new RegionBenchmark(Path.of(arguments[0]), arguments[1], List.of(arguments[2], arguments[3]));
            benchmark.start();
            if (options.isOnlyCut()) {
                benchmark.warmUp(options);
            } else {
                benchmark.fill(options.keys());
                benchmark.steady();
                benchmark.strangers();
            }
            benchmark.cut(options.cutSeconds(), options.perSecond());
            return 0;
        });
    }

    private void start() throws IOException {
        line.reply();
        AnnulusConfig.createClusterKey(directory.resolve("cluster.key"));
        for (int i = 1; i <= NODES; i++) {
            east.add(launch(0, i, NODES, "keys"));
            west.add(launch(1, 10 + i, NODES, "keys"));
        }
        for (Puppet node : Stream.concat(east.stream(), west.stream()).toList()) {
            node.reply();
        }
        east.get(0).ask("credentials", "east", "west");
    }

    /** Stands in for the other rows: fills both regions, and writes at the rate of the cut while the link is up. */
    private void warmUp(RegionOptions options) throws IOException, InterruptedException {
        east.get(0).ask("fill", 0, options.keys());
        written = options.keys();
        link();
        write(options.warmSeconds() * options.perSecond(), System.nanoTime(), options.perSecond());
        awaitUp(0);
    }

    /** A smaller fill comes first, because the compilers of six JVMs would otherwise take half of the processors. */
    private void fill(int keys) throws IOException, InterruptedException {
        east.get(0).ask("fill", 0, keys / 2);
        link();
        detach();
        west.get(0).ask("truncate");
        east.get(0).ask("fill", keys / 2, keys);
        written = keys;
        long start = System.nanoTime();
        link();
        double seconds = (System.nanoTime() - start) / 1e9;
        double rate = (double) keys * KEY_AND_VALUE_BYTES / seconds / 1e6;
        long found = west.get(0).ask("count")[0];
        long before = travelled();
        long lastSync = east.get(1).ask("status")[2];
        east.get(0).ask("sync", "west");
        awaitUp(lastSync);
        long bytes = travelled() - before;
        row(
                String.format(Locale.ROOT, "a new region filled with %,d keys", keys),
                "20 MB/s; a second full sync under 1 MB",
                found == keys && rate >= 20 && bytes < 1_000_000,
                "%.1f MB/s in %.0f s, %,d keys found; second sync %.2f MB",
                rate,
                seconds,
                found,
                bytes / 1e6);
    }

    /** Each region gets a processor of its own, so that the other region's work is not taken for the cost of the link. */
    private void steady() throws IOException, InterruptedException {
        window();
        window();
        pin("0", "1");
        window();
        long start = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100);
        west.get(0).tell("lag", written, WINDOW_WRITES, start);
        long linked = write(WINDOW_WRITES, start, SteadyWrites.PER_SECOND);
        long lag = west.get(0).reply()[0];
        detach();
        window();
        long alone = window();
        row(
                "2,000 writes a second of 1 kB, 80 ms round trip",
                "lag p99 under 1 s; local p99 at most 1.2 times that without a link",
                lag < 1_000 && linked <= 1.2 * alone,
                "lag p99 %d ms; local p99 %.1f ms and %.1f ms: %.2f times",
                lag,
                linked / 1e3,
                alone / 1e3,
                (double) linked / alone);
        String all = "0-" + (Runtime.getRuntime().availableProcessors() - 1);
        pin(all, all);
        link();
    }

    /** A ring that calls itself east: first without credentials, then with the key of another link and the certificate of this one. */
    private void strangers() throws IOException, InterruptedException {
        west.get(0).ask("credentials", "north", "west");
        int key = written++;
        boolean isShutOut = true;
        try (Puppet stranger = launch(0, 21, 1, "stolen")) {
            stranger.reply();
            stranger.ask("write", key, 1, System.nanoTime(), 1);
            stranger.ask("add", "east", "west", gateways(1));
            for (int attempt = 0; attempt < 2; attempt++) {
                TimeUnit.SECONDS.sleep(4);
                isShutOut &= stranger.ask("status")[0] == LinkStatus.State.DOWN.ordinal()
                        && stranger.ask("count")[0] == 1
                        && west.get(0).ask("found", key)[0] == 0;
                forgeCredentials();
            }
        }
        row(
                "a peer without credentials, or with another link's",
                "nothing read or written",
                isShutOut,
                isShutOut ? "nothing" : "it got through");
    }

    private void forgeCredentials() throws IOException {
        char[] password = "annulus".toCharArray();
        try (OutputStream out = Files.newOutputStream(
                Files.createDirectories(directory.resolve("stolen")).resolve("east.to.west.p12"))) {
            KeyStore other = KeyStore.getInstance(
                    directory.resolve("keys/north.to.west.p12").toFile(), password);
            other.setCertificateEntry(
                    "peer",
                    KeyStore.getInstance(
                                    directory.resolve("keys/east.to.west.p12").toFile(), password)
                            .getCertificate("peer"));
            other.store(out, password);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** The writes go on, so the bytes that are missing include those written until the regions have caught up. */
    private void cut(int seconds, int perSecond) throws IOException, InterruptedException {
        long before = line.ask("cut")[0];
        east.get(0).tell("write", written, Integer.MAX_VALUE - written, System.nanoTime(), perSecond);
        TimeUnit.SECONDS.sleep(seconds / 5);
        east.remove(NODES - 1).close();
        west.remove(NODES - 1).close();
        TimeUnit.SECONDS.sleep(seconds - seconds / 5);
        line.ask("heal");
        long healed = System.nanoTime();
        // The lag in time counts the killed node for good. Each of the two others may be 2 s behind.
        awaitStatus(status -> status[3] <= 4L * perSecond * KEY_AND_VALUE_BYTES);
        double took = (System.nanoTime() - healed) / 1e9;
        long[] writes = east.get(0).ask("stop");
        awaitStatus(status -> status[0] == LinkStatus.State.UP.ordinal() && status[3] == 0);
        double times = (travelled() - before) / ((double) writes[1] * KEY_AND_VALUE_BYTES);
        long lost = east.get(0).ask("count")[0] - west.get(0).ask("count")[0];
        row(
                String.format(
                        Locale.ROOT,
                        "the link cut for %d s at %,d writes a second, with a node killed on each side after %d s",
                        seconds,
                        perSecond,
                        seconds / 5),
                "no local write fails; caught up within 2 minutes; at most 1.2 times the missing bytes",
                writes[2] == 0 && took <= 120 && times <= 1.2 && lost == 0,
                "caught up in %.0f s; %.2f times the bytes; of %,d writes %d failed and %d are missing",
                took,
                times,
                writes[1],
                writes[2],
                lost);
    }

    private long window() throws IOException {
        return write(WINDOW_WRITES, System.nanoTime(), SteadyWrites.PER_SECOND);
    }

    private long write(int count, long startNanos, int perSecond) throws IOException {
        written += count;
        long[] result = east.get(0).ask("write", written - count, count, startNanos, perSecond);
        System.err.printf(
                Locale.ROOT, "A window of writes had a p99 of %.1f ms and %d failures.%n", result[0] / 1e3, result[2]);
        return result[0];
    }

    private void link() throws IOException, InterruptedException {
        west.get(0).ask("add", "west", "east", gateways(0));
        east.get(0).ask("add", "east", "west", gateways(1));
        awaitUp(0);
    }

    private void detach() throws IOException {
        east.get(0).ask("detach", "west");
        west.get(0).ask("detach", "east");
    }

    private void awaitUp(long syncedAfterMillis) throws IOException, InterruptedException {
        awaitStatus(status ->
                status[0] == LinkStatus.State.UP.ordinal() && status[1] <= 2_000 && status[2] > syncedAfterMillis);
    }

    /** @param condition gets the state, the lag in milliseconds, the time of the last full sync and the lag in bytes */
    private void awaitStatus(Predicate<long[]> condition) throws IOException, InterruptedException {
        do {
            TimeUnit.MILLISECONDS.sleep(500);
        } while (!condition.test(east.get(1).ask("status")));
    }

    /** The bytes of the IP packets in both directions. */
    private long travelled() throws IOException {
        return line.ask("count")[0];
    }

    private void pin(String eastern, String western) throws IOException, InterruptedException {
        for (int i = 0; i < NODES; i++) {
            east.get(i).pin(eastern);
            west.get(i).pin(western);
        }
        line.pin(western);
    }

    private static String gateways(int side) {
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(i -> HOSTS.get(side) + ":" + (LinkedNode.GATEWAY_PORT + 10 * side + i))
                .collect(Collectors.joining(","));
    }

    private Puppet launch(int side, int number, int size, String credentials) throws IOException {
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespaces.get(side)));
        command.addAll(JavaCommand.of(
                directory.resolve("tmp"),
                List.of("-Xmx1g", "--add-opens=java.base/java.lang=ALL-UNNAMED"),
                System.getProperty("java.class.path"),
                LinkedNode.class.getName(),
                Stream.of(
                                directory.resolve("node" + number),
                                directory.resolve(credentials),
                                HOSTS.get(side),
                                number,
                                size)
                        .map(String::valueOf)
                        .toList()));
        return new Puppet(command, directory.resolve("node" + number + ".log"));
    }

    private static void row(String what, String goal, boolean isMet, String format, Object... values) {
        System.out.println("| Real: " + what + " | " + goal + " | " + String.format(Locale.ROOT, format, values)
                + (isMet ? " |" : " **missed** |"));
    }
}
