package io.annulus.itests.soak.cluster;

import io.annulus.itests.soak.Plan;
import io.annulus.itests.soak.agent.Agent;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Machines;
import io.annulus.rig.process.OwnDisk;
import io.annulus.rig.process.OwnPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The nodes of a soak. The main thread changes it, and any thread may read it. Closing kills them. */
public final class Cluster implements AutoCloseable {
    public static final String CAUSAL = "causal";
    public static final String LINEARIZABLE = "linearizable";

    /** Each is named after its mode. */
    public static final List<String> KEYSPACES = List.of(CAUSAL, "last-write-wins", LINEARIZABLE);

    private static final String EXPIRING = "expiring-";

    /** Those with a greatest TTL. Each name ends with its mode. */
    public static final List<String> EXPIRING_KEYSPACES =
            List.of(EXPIRING + "last-write-wins", EXPIRING + LINEARIZABLE);

    public static final long MAX_TTL_MILLIS = 20_000;

    public static final int FOUNDERS = 3;
    public static final String FIRST = "node0";
    public static final String KARAF = "karaf";

    /** The members that never leave. */
    public static final Set<String> LASTING = Set.of(FIRST, KARAF);

    /** The folder of a run that has the nodes' files and the backups. */
    public static final String DATA = "data";

    /** The default limits follow the heap, so with a small one the caches are too small to hide a leak. */
    private static final List<String> HEAP =
            List.of("-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch", "-XX:+ExitOnOutOfMemoryError");

    /** Ctrl-C must not stop a node before the driver knows of it, and no node may outlive the driver's thread. */
    private static final List<String> DETACHED = List.of("setsid", "setpriv", "--pdeathsig", "KILL");

    private static final long DISK_BYTES = 16L << 30;

    private static final long CALM_MILLIS = 60_000;
    private static final Duration STALLED_LIMIT = Duration.ofMinutes(10);

    private final Plan plan;
    private final RunRecord run;
    private final Path data;
    private final List<String> jvmOptions;
    private final LocalCluster local;

    /** Not in the run's directory, because the path of a socket has at most 107 bytes. */
    private final Path sockets = Files.createTempDirectory("soak");

    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Map<Node, OwnPath> paths = new HashMap<>();
    private volatile long deliveredMillis;
    private Optional<Machines> machines = Optional.empty();
    private Optional<OwnDisk> disk = Optional.empty();

    public Cluster(Plan plan, RunRecord run) throws IOException {
        this.plan = plan;
        this.run = run;
        data = plan.directory().toAbsolutePath().resolve(DATA);
        jvmOptions = Stream.concat(HEAP.stream(), plan.jvmOptions().stream()).toList();
        local = LocalCluster.in(plan.directory(), FOUNDERS)
                .withClusterKey()
                .withProgram(plan.program(), jvmOptions)
                .set("annulus.backup/path", Files.createDirectories(data.resolve("backups")))
                .withKeyspace("default", CAUSAL);
        addKeyspacesOfLoad(local);
    }

    static void addKeyspacesOfLoad(LocalCluster local) {
        KEYSPACES.forEach(mode -> local.withKeyspace(mode, mode));
        EXPIRING_KEYSPACES.forEach(name -> local.withKeyspace(name, name.substring(EXPIRING.length()))
                .set("annulus.keyspace-" + name + "/maxTtlMillis", MAX_TTL_MILLIS));
    }

    public void start() throws IOException, InterruptedException {
        embedded(local.node(0));
        karaf(local.node(1));
        embedded(local.node(2));
        if (Machines.obstacleToDisks(plan.directory()).isEmpty()) {
            machines = Optional.of(Machines.of(local));
            disk = Optional.of(machines.get().disk(local.node(0), DISK_BYTES));
            // The node's disk use is measured in its folder.
            Files.createSymbolicLink(
                    data.resolve(FIRST).resolve("store"), disk.get().root());
        }
        if (machines.isPresent() && Machines.obstacleToPaths(plan.directory()).isEmpty()) {
            for (Node node : nodes) {
                givePath(node);
            }
        }
        for (Node node : nodes) {
            node.launch();
        }
        for (Node node : nodes) {
            node.awaitReady();
        }
        // The schedule takes its first backup at once, and the next after a day.
        for (Node node : nodes) {
            node.await("the first backup", () -> node.operate("backed-up").contains("true"));
        }
        awaitCalm(() -> false);
    }

    /** Starts a node outside the ring, with further settings by {@code FILE/KEY}. */
    public Node add(Map<String, String> settings) throws IOException, InterruptedException {
        LocalNode added = local.add();
        settings.forEach(added::set);
        Node node = embedded(added);
        if (hasPaths()) {
            givePath(node);
        }
        node.launch();
        node.awaitReady();
        return node;
    }

    /** Forgets a stopped node and deletes its files. */
    public void remove(Node node) throws IOException {
        if (paths.remove(node) != null) {
            machines.orElseThrow().release(node.process());
        }
        nodes.remove(node);
        Directories.deleteTree(data.resolve(node.name()));
    }

    /** The nodes that have been ready since their last start. */
    public List<Node> running() {
        return nodes.stream().filter(Node::isRunning).toList();
    }

    /** The disk of {@link #FIRST}, if this machine can give it one of its own. */
    public Optional<OwnDisk> disk() {
        return disk;
    }

    public int size() {
        return nodes.size();
    }

    /** Whether this machine can give each node a network path of its own. */
    public boolean hasPaths() {
        return !paths.isEmpty();
    }

    public OwnPath pathOf(Node node) {
        return paths.get(node);
    }

    /** All writes that ended before this time have reached their owners. */
    public long deliveredMillis() {
        return deliveredMillis;
    }

    void awaitCalm(BooleanSupplier stalled) throws IOException, InterruptedException {
        AtomicLong waited = new AtomicLong();
        Map<String, List<String>> left = new TreeMap<>();
        Await.holdsWithin(STALLED_LIMIT, () -> {
            long start = run.millis();
            for (Node node : nodes) {
                left.put(node.name(), unrest(node));
            }
            if (left.values().stream().allMatch(List::isEmpty)) {
                deliveredMillis = start;
                return true;
            }
            Await.millis(Node.POLL_MILLIS);
            return !stalled.getAsBoolean() && waited.addAndGet(run.millis() - start) > CALM_MILLIS;
        });
        left.forEach((name, texts) -> texts.forEach(text -> run.find("problem that outlasts its cause", name, text)));
    }

    private List<String> unrest(Node node) throws IOException {
        List<String> unrest = new ArrayList<>(node.complaints());
        List<String> up = node.operate("up");
        nodes.stream()
                .filter(other -> !up.contains(other.name()))
                .forEach(other -> unrest.add(other.name() + " is not up"));
        node.operate("hints").stream()
                .filter(count -> !count.equals("0"))
                .forEach(count -> unrest.add(count + " hints are undelivered"));
        return unrest;
    }

    private void givePath(Node node) throws IOException, InterruptedException {
        paths.put(node, machines.orElseThrow().path(node.process()));
    }

    private Node embedded(LocalNode node) throws IOException {
        node.property(Agent.SOCKET, sockets.resolve(node.name()))
                .property("org.slf4j.simpleLogger.showDateTime", true)
                .property("org.slf4j.simpleLogger.dateTimeFormat", "yyyy-MM-dd'T'HH:mm:ss.SSSXXX");
        return enlist(node.name(), node, node::spawn);
    }

    private Node karaf(LocalNode node) throws IOException, InterruptedException {
        KarafProcess karaf = KarafProcess.unpack(
                        plan.distribution(), plan.directory().resolve(KARAF))
                .configure("system.properties", Map.of(Agent.SOCKET, sockets.resolve(KARAF)))
                .environment("EXTRA_JAVA_OPTS", String.join(" ", jvmOptions))
                .deploy("agent.jar", AgentBundle.jar());
        return enlist(KARAF, node, () -> node.spawnIn(karaf));
    }

    private Node enlist(String name, LocalNode process, Node.Launcher launcher) throws IOException {
        process.in(data.resolve(name).resolve("store"))
                .under(builder -> builder.command(Stream.concat(DETACHED.stream(), builder.command().stream())
                        .toList()))
                .set("annulus.node/name", name)
                .set(
                        "annulus.transport/directory",
                        Files.createDirectories(data.resolve(name).resolve("transport")));
        Node node = new Node(name, process, launcher, sockets.resolve(name), data.resolve(name));
        nodes.add(node);
        return node;
    }

    @Override
    public void close() throws IOException {
        local.close();
        machines.ifPresent(Machines::close);
        for (Node node : nodes) {
            node.disconnect();
        }
        Directories.deleteTree(sockets);
    }
}
