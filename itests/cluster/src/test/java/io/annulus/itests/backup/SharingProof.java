package io.annulus.itests.backup;

import static io.annulus.itests.backup.BackupProof.require;
import static io.annulus.itests.backup.SharingNode.KEYSPACES;
import static io.annulus.itests.backup.SharingNode.NONE;

import io.annulus.rig.process.Await;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Six child JVMs share backups in one directory: two full ones through a kill, one after a small change, and its restore. The argument is the megabytes
 * of values. Each measurement begins when the nodes write nothing else, and counts {@link ProcessFiles#written}.
 */
public final class SharingProof {
    private static final int NODES = 6;
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final long QUIET_BYTES = 100_000;
    private static final long QUIET_MILLIS = 3_000;

    private final long startNanos = System.nanoTime();
    private final List<String> missed = new ArrayList<>();
    private final LocalCluster cluster;
    private final Path directory;

    /** In each keyspace. */
    private final int keys;

    /** The bytes that each node had written at the start of a measurement, and has written since. */
    private final Map<String, Long> before = new TreeMap<>();

    private final Map<String, Long> written = new TreeMap<>();

    private SharingProof(LocalCluster cluster, int megabytes) throws IOException {
        this.cluster = cluster;
        directory = Files.createDirectory(Path.of("backups")).toRealPath();
        keys = (int) (megabytes * 1_000_000L / KEYSPACES / SharingNode.VALUE_BYTES);
    }

    public static void main(String[] arguments) throws Exception {
        try (LocalCluster cluster = LocalCluster.in(Path.of("nodes"), NODES)) {
            SharingProof proof = new SharingProof(cluster, Integer.parseInt(arguments[0]));
            proof.load();
            Directories.deleteTree(proof.backUpThroughKill(false));
            proof.restore(proof.backUpChange(proof.backUpThroughKill(true)));
            require(proof.missed.isEmpty(), "missed: " + proof.missed);
            proof.say("Passed.");
        }
    }

    private void load() throws IOException, InterruptedException {
        for (int number = 0; number < KEYSPACES; number++) {
            cluster.withKeyspace(SharingNode.keyspace(number), "causal");
        }
        // The next period begins long after the proof has ended.
        LocalTime at = LocalTime.now(ZoneOffset.UTC).minusHours(1).truncatedTo(ChronoUnit.MINUTES);
        cluster.withProgram(SharingNode.class, List.of("-Xmx1g", "-XX:+UseSerialGC"))
                .set("annulus.backup/path", directory)
                .set("annulus.backup/at", at);
        cluster.nodes().forEach(node -> node.set("rack", node.name()));
        cluster.spawn();
        Await.until("the empty cluster has a backup", () -> !ask(0, "good").equals(NONE));
        ask(0, "load " + keys);
        say("Loaded %,d keys with %,d bytes of values.", KEYSPACES * keys, valueBytes());
    }

    /** The end of the series makes the schedule begin a backup that can reuse nothing. */
    private Path backUpThroughKill(boolean killsLeader) throws IOException, InterruptedException {
        beginMeasurement();
        ask(0, "end-series");
        Await.until("half is written", LIMIT, () -> measure() >= valueBytes() / 2);
        String leader = ask(0, "leader");
        require(!leader.equals(NONE), "the backup ended before the kill; use more megabytes");
        LocalNode victim = cluster.nodes().stream()
                .filter(node -> node.name().equals(leader) == killsLeader)
                .findFirst()
                .orElseThrow();
        // A stopped process writes nothing between the last reading and its death.
        victim.process().signal("STOP");
        long atKill = measure();
        victim.kill();
        say("Killed %s after %,d bytes, while %s was leading.", victim.name(), atKill, leader);
        int survivor = (cluster.nodes().indexOf(victim) + 1) % NODES;
        Await.until(
                "the backup is complete", LIMIT, () -> !ask(survivor, "good").equals(NONE));
        long total = measure();
        Path backup = directory.resolve(ask(survivor, "good"));
        long size = sizeOf(backup);
        say("%s is complete, and has %,d bytes. The nodes wrote %s.", backup.getFileName(), size, written);
        require(total >= size, "the measurement has missed writes");
        reach("The busiest node's bytes, of its share", Collections.max(written.values()), size / NODES, 200);
        reach("Copied twice", total - size, size, 25);
        requireAllKeys(ask(survivor, "verify " + backup));
        cluster.spawn();
        return backup;
    }

    private Path backUpChange(Path earlier) throws IOException, InterruptedException {
        ask(0, "change " + keys);
        beginMeasurement();
        long sentBefore = sent();
        say("Overwrote one in %d keys of one keyspace.", SharingNode.CHANGED);
        Path backup = directory.resolve(ask(0, "create"));
        long total = measure();
        long size = sizeOf(backup);
        long sent = sent() - sentBefore;
        say("The next backup has %,d bytes. The nodes wrote %s, and sent %,d bytes.", size, written, sent);
        reach("Written for the next backup", total, size, 20);
        Directories.deleteTree(earlier);
        requireAllKeys(ask(0, "verify " + backup));
        say("It passes verification after the earlier backup was deleted.");
        return backup;
    }

    /** The ring marks the restore after its verification, so the files that are open from then on are being imported. */
    private void restore(Path backup) throws IOException, InterruptedException {
        ask(0, "truncate");
        cluster.node(0).process().request("restore " + backup);
        Await.until("the import has begun", LIMIT, () -> !ask(1, "restoring").equals(NONE));
        say("Truncated all keyspaces. The import has begun.");
        Map<String, Set<Path>> read = new TreeMap<>();
        Await.until("the import has ended", LIMIT, () -> {
            for (LocalNode node : cluster.nodes()) {
                read.computeIfAbsent(node.name(), any -> new HashSet<>()).addAll(ProcessFiles.open(node, backup));
            }
            return ask(1, "restoring").equals(NONE);
        });
        requireAllKeys(cluster.node(0).process().awaitReply(LIMIT));
        List<Integer> slices = read.values().stream().map(Set::size).toList();
        say("Restored. The nodes were seen to read %s slices.", slices);
        require(!slices.contains(0), "a node took no part in the restore");
        say("All %s sampled keys have their values.", ask(NODES - 1, "compare " + keys));
    }

    private void beginMeasurement() throws IOException, InterruptedException {
        Await.until("compactions have ended", LIMIT, () -> {
            for (LocalNode node : cluster.nodes()) {
                before.put(node.name(), ProcessFiles.written(node));
            }
            Await.millis(QUIET_MILLIS);
            return measure() < QUIET_BYTES;
        });
        say("The nodes are idle.");
    }

    /** @return the bytes of all nodes, including a killed one */
    private long measure() throws IOException {
        for (LocalNode node : cluster.nodes()) {
            if (node.isRunning()) {
                written.put(node.name(), ProcessFiles.written(node) - before.get(node.name()));
            }
        }
        return written.values().stream().mapToLong(Long::longValue).sum();
    }

    private long sent() throws IOException, InterruptedException {
        long sent = 0;
        for (int node = 0; node < NODES; node++) {
            sent += Long.parseLong(ask(node, "sent"));
        }
        return sent;
    }

    private long valueBytes() {
        return (long) KEYSPACES * keys * SharingNode.VALUE_BYTES;
    }

    private static long sizeOf(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    private void requireAllKeys(String count) {
        require(Long.parseLong(count) == (long) KEYSPACES * keys, "the backup has " + count + " keys");
    }

    /** A miss fails the proof only at its end, so that one long run gives all results. */
    private void reach(String what, long bytes, long whole, int limitPercent) {
        double percent = 100.0 * bytes / whole;
        say("%s: %.1f %%; the limit is %d %%.", what, percent, limitPercent);
        if (percent >= limitPercent) {
            missed.add(what);
        }
    }

    private String ask(int node, String request) throws IOException, InterruptedException {
        cluster.node(node).process().request(request);
        return cluster.node(node).process().awaitReply(LIMIT);
    }

    private void say(String format, Object... values) {
        System.out.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " s: "
                + String.format(Locale.ROOT, format, values));
    }
}
