package io.annulus.itests.soak.cluster;

import io.annulus.itests.soak.EmbeddedHost;
import io.annulus.itests.soak.agent.Agent;
import io.annulus.itests.soak.check.Findings;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.JavaCommand;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Machines;
import io.annulus.rig.process.NameServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Starts and stops instances as an orchestrator does: each on an empty disk, in DNS while its process lives, and called from its readiness
 * until its SIGTERM. It runs no command on them. The main thread changes it, and any thread may read it. Closing kills the instances.
 */
public final class Deployment implements Target, AutoCloseable {

    public static final int SIZE = 3;

    private static final int PORT = 7800;
    private static final long STOP_LIMIT_MILLIS = 30_000;
    private static final Duration CALM_LIMIT = Duration.ofMinutes(2);
    private static final List<String> JVM_OPTIONS = List.of(
            "-Dsun.net.inetaddr.ttl=2",
            "-Dsun.net.inetaddr.negative.ttl=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");

    /** A name and an address. */
    private record Slot(LocalNode process, String host) {}

    private final RunRecord run;
    private final Findings tolerated;
    private final LocalCluster local;
    private final List<String> keyspaces = new ArrayList<>(Cluster.KEYSPACES);
    private final Machines machines;
    private final NameServer names;
    private final Path sockets = Files.createTempDirectory("redeploy");
    private final Deque<Slot> free = new ArrayDeque<>();
    private final Map<Node, Slot> slots = new ConcurrentHashMap<>();
    private final List<Node> serving = new CopyOnWriteArrayList<>();
    private final ExecutorService stoppers = Executors.newCachedThreadPool();
    private final List<Future<?>> stops = new ArrayList<>();
    private Duration startLimit = Duration.ofMinutes(3);
    private volatile boolean toleratesFailures;
    private volatile long deliveredMillis;

    /** @param keyspaceCount the number of {@link #keyspaces}, at least that of the modes */
    public Deployment(Path directory, RunRecord run, int keyspaceCount) throws IOException, InterruptedException {
        this.run = run;
        tolerated = new Findings(row -> run.say(row.toString()));
        local = LocalCluster.in(directory, SIZE)
                .withClusterKey()
                .withProgram(
                        EmbeddedHost.class,
                        Stream.concat(JavaCommand.smallWithFastEncryption(directory).stream(), JVM_OPTIONS.stream())
                                .toList());
        Cluster.addKeyspacesOfLoad(local);
        for (int i = keyspaces.size(); i < keyspaceCount; i++) {
            keyspaces.add("bulk-" + i);
            local.withKeyspace(keyspaces.get(i), Cluster.KEYSPACES.get(i % Cluster.KEYSPACES.size()));
        }
        machines = Machines.of(local);
        names = machines.nameServer();
        for (LocalNode founder : local.nodes()) {
            free.add(slotOf(founder));
        }
    }

    /** The keyspaces without expiry, in all modes. The load uses only the first of each mode. */
    public List<String> keyspaces() {
        return List.copyOf(keyspaces);
    }

    /** Call it before the first start. Otherwise the members have the default settings and list each other as seeds. */
    public void useDisposableMembers() {
        local.set("annulus.node/port", PORT)
                .set("annulus.node/seeds", NameServer.NAME + ":" + PORT)
                .set("annulus.ring/disposable.members", SIZE);
    }

    /** Sets how long a lasting member with an empty disk waits before it rebuilds itself. Call it before the first start. */
    public void readmitAfter(int seconds) {
        local.set("annulus.ring/readmit.seconds", seconds);
        startLimit = startLimit.plusSeconds(seconds);
    }

    /** From now on, a failed call or an incomplete handover is reported, but is no finding. */
    public void tolerateFailedCalls() {
        toleratesFailures = true;
    }

    /** Starts instances at once, and waits until each is ready. */
    public void start(int count) throws IOException, InterruptedException {
        long start = run.millis();
        List<Node> started = new ArrayList<>();
        while (started.size() < count) {
            started.add(launch(free.isEmpty() ? slotOf(local.add()) : free.remove()));
        }
        for (Node node : started) {
            node.awaitReady(startLimit);
            serving.add(node);
            run.mark("start", node.name(), start);
        }
    }

    private Slot slotOf(LocalNode process) throws IOException, InterruptedException {
        process.property(Agent.SOCKET, sockets.resolve(process.name()));
        // Linux shares the CPU between sessions, so a JVM that starts cannot starve the others, as with containers.
        process.under(builder -> builder.command(
                Stream.concat(Stream.of("setsid"), builder.command().stream()).toList()));
        return new Slot(process, machines.path(process).host());
    }

    private Node launch(Slot slot) throws IOException, InterruptedException {
        LocalNode process = slot.process();
        Node node =
                new Node(process.name(), process, process::spawn, sockets.resolve(process.name()), process.directory());
        slots.put(node, slot);
        names.add(slot.host());
        node.launch();
        return node;
    }

    /** Sends SIGTERM, and does not wait. */
    public void beginStop(Node node) {
        serving.remove(node);
        stops.add(stoppers.submit(() -> {
            ChildProcess process = slots.get(node).process().process();
            long start = run.millis();
            node.stop();
            run.mark("stop", node.name(), start);
            if (run.millis() - start > STOP_LIMIT_MILLIS) {
                run.find("slow stop", node.name(), "it took " + (run.millis() - start) + " ms");
            }
            if (process.output().contains("raise disposable.stop.seconds")) {
                failed("incomplete handover", node, "the stop ran out of time");
            }
            discard(node);
            return node;
        }));
    }

    public void awaitStops() throws IOException, InterruptedException {
        try {
            while (!stops.isEmpty()) {
                stops.remove(0).get();
            }
        } catch (ExecutionException e) {
            throw new IOException("An instance did not stop: " + e.getCause(), e);
        }
    }

    public void kill(Node node) throws IOException, InterruptedException {
        serving.remove(node);
        run.mark("kill", node.name(), run.millis());
        node.kill();
        discard(node);
    }

    /** Gives the next instance the name and address of one that has stopped. */
    public void reuseNameOf(Node node) {
        free.add(slots.get(node));
    }

    private void discard(Node node) throws IOException, InterruptedException {
        names.remove(slots.get(node).host());
        Directories.deleteTree(slots.get(node).process().directory());
    }

    /** Waits until no instance has a problem or a hint. What remains would need an operator, and is a finding. */
    public void awaitCalm() throws IOException, InterruptedException {
        long start = run.millis();
        for (Node node : serving) {
            boolean isCalm = Await.holdsWithin(CALM_LIMIT, () -> {
                Await.millis(Node.POLL_MILLIS);
                return node.complaints().isEmpty() && node.operate("hints").contains("0");
            });
            if (!isCalm) {
                run.find("lasting problem", node.name(), node.complaints() + ", hints " + node.operate("hints"));
                return;
            }
        }
        deliveredMillis = start;
    }

    @Override
    public List<Node> running() {
        return List.copyOf(serving);
    }

    @Override
    public long deliveredMillis() {
        return deliveredMillis;
    }

    @Override
    public void called(Node node, String keyspace, Reply reply, long startMillis) {
        if (reply.ending().succeeded()) {
            return;
        }
        String text = reply.fields().get(0) + " [" + keyspace + "]";
        if (!serving.contains(node)) {
            run.count("failed calls on stopping instances");
        } else {
            run.count("failed calls on ready instances");
            failed("failed call", node, text);
        }
    }

    private void failed(String kind, Node node, String text) {
        if (toleratesFailures) {
            tolerated.add(run.millis(), "tolerated " + kind, node.name(), text);
        } else {
            run.find(kind, node.name(), text);
        }
    }

    @Override
    public void close() throws IOException {
        stoppers.shutdownNow();
        try (machines;
                names;
                local) {
            for (Node node : slots.keySet()) {
                node.disconnect();
            }
        }
        for (LocalNode node : local.nodes()) {
            Directories.deleteTree(node.directory());
        }
        Directories.deleteTree(sockets);
    }
}
