package io.annulus.benchmarks.regions;

import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Prints the rows of {@code benchmarks/regions} for two rings of three nodes, each node a process. The arguments are a directory, the program
 * {@code long-link}, the two namespaces and the {@link RegionOptions}.
 */
public final class RegionBenchmark {
    private static final List<String> HOSTS = List.of("10.78.0.1", "10.78.0.2");
    private static final int NODES = 3;
    private static final Duration REPLY_LIMIT = Duration.ofHours(12);
    private static final int WINDOW_WRITES = 30 * LinkedNode.PER_SECOND;
    private static final int CAPACITY_WINDOWS = 4;

    /** After this time the writes stop, so that a link that cannot catch up beside them still ends. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofMinutes(10);

    private static final int KEY_AND_VALUE_BYTES = LinkedNode.key(0).length + LinkedNode.VALUE_BYTES;

    private final Path directory;
    private final List<String> namespaces;
    private final LocalCluster east;
    private final LocalCluster west;
    private final ChildProcess line;
    private int written;

    private RegionBenchmark(Path directory, String longLink, List<String> namespaces) throws IOException {
        this.directory = directory;
        this.namespaces = namespaces;
        this.east = ring("east", 0, NODES, "keys");
        this.west = ring("west", 1, NODES, "keys");
        this.line = ChildProcess.start(
                List.of(longLink, "80", namespaces.get(0), HOSTS.get(0), namespaces.get(1), HOSTS.get(1)),
                directory.resolve("link.log"));
    }

    public static void main(String[] arguments) throws InterruptedException {
        Program.runCommand("", List.of(), () -> {
            RegionOptions options = RegionOptions.parse(List.of(arguments).subList(4, arguments.length));
            RegionBenchmark benchmark = new RegionBenchmark(
                    Path.of(arguments[0]).toAbsolutePath(), arguments[1], List.of(arguments[2], arguments[3]));
            benchmark.start();
            int perSecond = options.perSecond();
            if (options.isOnlyCut()) {
                perSecond = benchmark.warmUp(options);
            } else {
                benchmark.fill(options.keys());
                benchmark.steady();
                benchmark.strangers();
            }
            benchmark.cut(options.cutSeconds(), perSecond);
            return 0;
        });
    }

    private void start() throws IOException, InterruptedException {
        line.awaitOutput("= 0\n");
        AnnulusConfig.createClusterKey(directory.resolve("cluster.key"));
        east.spawn();
        west.spawn();
        ask(east, "credentials", "east", "west");
    }

    /** Stands in for the other rows: fills both regions, and writes at the rate of the cut while the link is up. Returns that rate. */
    private int warmUp(RegionOptions options) throws IOException, InterruptedException {
        ask(east, "fill", 0, options.keys());
        written = options.keys();
        link();
        int perSecond =
                options.percent() == 0 ? options.perSecond() : (int) Math.ceil(capacity() * options.percent() / 100);
        write(options.warmSeconds() * perSecond, System.nanoTime(), perSecond);
        awaitUp(0);
        return perSecond;
    }

    /** The writes per second that a region takes while its link is up. All windows but the last warm the JVMs. */
    private double capacity() throws IOException, InterruptedException {
        double rate = 0;
        for (int window = 0; window < CAPACITY_WINDOWS; window++) {
            rate = ask(east, "saturate", written, WINDOW_WRITES).number("rate");
            written += WINDOW_WRITES;
            System.err.printf(Locale.ROOT, "A window at full load had %,.0f writes a second.%n", rate);
        }
        awaitUp(0);
        return rate;
    }

    /** A smaller fill comes first, because the compilers of six JVMs would otherwise take half of the processors. */
    private void fill(int keys) throws IOException, InterruptedException {
        ask(east, "fill", 0, keys / 2);
        link();
        detach();
        ask(west, "truncate");
        ask(east, "fill", keys / 2, keys);
        written = keys;
        long start = System.nanoTime();
        link();
        double seconds = (System.nanoTime() - start) / 1e9;
        double rate = (double) keys * KEY_AND_VALUE_BYTES / seconds / 1e6;
        long found = ask(west, "count").whole("count");
        long before = tellLine("count");
        long lastSync = status().whole("synced_ms");
        ask(east, "sync", "west");
        awaitUp(lastSync);
        long bytes = tellLine("count") - before;
        ScaleRow.print(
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
        west.node(0).process().request("lag " + written + " " + WINDOW_WRITES + " " + start);
        long linked = write(WINDOW_WRITES, start, LinkedNode.PER_SECOND);
        long lag = Result.parse(west.node(0).process().awaitReply(REPLY_LIMIT)).whole("lag");
        detach();
        window();
        long alone = window();
        ScaleRow.print(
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
        ask(west, "credentials", "north", "west");
        int key = written++;
        boolean isShutOut = true;
        try (LocalCluster stranger = ring("stranger", 0, 1, "stolen").spawn()) {
            ask(stranger, "write", key, 1, System.nanoTime(), 1);
            awaitWrites(stranger);
            ask(stranger, "add", "east", "west", west.seeds());
            for (int attempt = 0; attempt < 2; attempt++) {
                TimeUnit.SECONDS.sleep(4);
                isShutOut &= ask(stranger, "status").label("state").equals("DOWN")
                        && ask(stranger, "count").whole("count") == 1
                        && ask(west, "found", key).whole("found") == 0;
                forgeCredentials();
            }
        }
        ScaleRow.print(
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
        long before = tellLine("cut");
        ask(east, "write", written, Integer.MAX_VALUE - written, System.nanoTime(), perSecond);
        TimeUnit.SECONDS.sleep(seconds / 5);
        east.node(NODES - 1).kill();
        west.node(NODES - 1).kill();
        TimeUnit.SECONDS.sleep(seconds - seconds / 5);
        tellLine("heal");
        long healed = System.nanoTime();
        // The lag in time counts the killed node for good. Each of the two others may be 2 s behind.
        awaitStatus(status -> status.whole("lag_bytes") <= 4L * perSecond * KEY_AND_VALUE_BYTES
                || System.nanoTime() - healed > CATCH_UP_LIMIT.toNanos());
        double took = (System.nanoTime() - healed) / 1e9;
        ask(east, "stop");
        Result writes = awaitWrites(east);
        awaitStatus(status -> status.label("state").equals("UP") && status.whole("lag_bytes") == 0);
        double times = (tellLine("count") - before) / ((double) writes.whole("writes") * KEY_AND_VALUE_BYTES);
        long lost = ask(east, "count").whole("count") - ask(west, "count").whole("count");
        ScaleRow.print(
                String.format(
                        Locale.ROOT,
                        "the link cut for %d s at %,d writes a second, with a node killed on each side after %d s",
                        seconds,
                        perSecond,
                        seconds / 5),
                "no local write fails; caught up within 2 minutes; at most 1.2 times the missing bytes",
                writes.whole("failed") == 0 && took <= 120 && times <= 1.2 && lost == 0,
                "%s %.0f s; %.2f times the bytes; of %,d writes %d failed and %d are missing",
                took < CATCH_UP_LIMIT.toSeconds() ? "caught up in" : "still behind after",
                took,
                times,
                writes.whole("writes"),
                writes.whole("failed"),
                lost);
    }

    private long window() throws IOException, InterruptedException {
        return write(WINDOW_WRITES, System.nanoTime(), LinkedNode.PER_SECOND);
    }

    private long write(int count, long startNanos, int perSecond) throws IOException, InterruptedException {
        written += count;
        ask(east, "write", written - count, count, startNanos, perSecond);
        Result result = awaitWrites(east);
        System.err.printf(
                Locale.ROOT,
                "A window of writes had a p99 of %.1f ms and %d failures.%n",
                result.number("p99_us") / 1e3,
                result.whole("failed"));
        return result.whole("p99_us");
    }

    private static Result awaitWrites(LocalCluster ring) throws IOException, InterruptedException {
        Result result = ask(ring, "written");
        result.label("failures").replace('|', '\n').lines().forEach(System.err::println);
        return result;
    }

    private void link() throws IOException, InterruptedException {
        ask(west, "add", "west", "east", east.seeds());
        ask(east, "add", "east", "west", west.seeds());
        awaitUp(0);
    }

    private void detach() throws IOException, InterruptedException {
        ask(east, "detach", "west");
        ask(west, "detach", "east");
    }

    private void awaitUp(long syncedAfterMillis) throws IOException, InterruptedException {
        awaitStatus(status -> status.label("state").equals("UP")
                && status.whole("lag_ms") <= 2_000
                && status.whole("synced_ms") > syncedAfterMillis);
    }

    private void awaitStatus(Predicate<Result> condition) throws IOException, InterruptedException {
        do {
            TimeUnit.MILLISECONDS.sleep(500);
        } while (!condition.test(status()));
    }

    private Result status() throws IOException, InterruptedException {
        return Result.ask(east.node(1).process(), REPLY_LIMIT, "status");
    }

    private static Result ask(LocalCluster ring, Object... words) throws IOException, InterruptedException {
        return Result.ask(ring.node(0).process(), REPLY_LIMIT, words);
    }

    /** Returns the bytes of the IP packets that the line has carried in both directions. */
    private long tellLine(String command) throws IOException, InterruptedException {
        int seen = line.output().length();
        line.request(command);
        line.awaitReady(() -> line.output().indexOf('\n', seen) >= 0);
        return Long.parseLong(line.output().substring(seen).replace("=", "").strip());
    }

    private void pin(String eastern, String western) throws IOException, InterruptedException {
        for (int i = 0; i < NODES; i++) {
            pin(east.node(i).process(), eastern);
            pin(west.node(i).process(), western);
        }
        pin(line, western);
    }

    private void pin(ChildProcess process, String processors) throws IOException, InterruptedException {
        List<String> command = List.of("taskset", "-a", "-p", "-c", processors, Long.toString(process.pid()));
        // A thread that ends meanwhile fails the command, so the status says nothing.
        ChildProcess.start(command, directory.resolve("taskset.log")).awaitExit(REPLY_LIMIT);
    }

    /** Each gateway has the number of its node's port, so the seeds are also the addresses of the gateways. */
    private LocalCluster ring(String name, int side, int size, String credentials) throws IOException {
        LocalCluster ring = LocalCluster.in(directory.resolve(name), size)
                .withProgram(LinkedNode.class, List.of("-Xmx1g", Program.OPENS))
                .withKeyspace(LinkedNode.KEYSPACE, "last-write-wins")
                .set("key.file", directory.resolve("cluster.key"))
                .set("credentials.directory", directory.resolve(credentials));
        for (LocalNode node : ring.nodes()) {
            node.at(HOSTS.get(side)).set("gateway.port", node.port()).under(child -> {
                child.command().addAll(0, List.of("ip", "netns", "exec", namespaces.get(side)));
                return child;
            });
        }
        return ring;
    }
}
