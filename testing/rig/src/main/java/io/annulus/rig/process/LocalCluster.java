package io.annulus.rig.process;

import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Real nodes on this machine, named {@code node0}, {@code node1} and so on, with free ports and default settings. Creating it starts no node.
 * Closing it kills the children and stops the nodes in this JVM. One thread.
 */
public final class LocalCluster implements AutoCloseable {

    private final Path directory;
    private final int founders;
    private final List<LocalNode> nodes = new ArrayList<>();
    private final List<String> settings = new ArrayList<>();
    private Class<?> program = NodeProgram.class;
    private List<String> options = JavaCommand.SMALL;
    private boolean isTemporary;

    /** Gives the port at which the other nodes reach a node's port. */
    public interface Route {
        int to(int port) throws IOException;
    }

    private LocalCluster(Path directory, int founders) {
        this.directory = directory.toAbsolutePath().normalize();
        this.founders = founders;
        while (nodes.size() < founders) {
            add();
        }
    }

    /** A cluster whose data and logs stay in the directory. The founders form the first ring and are the seeds. */
    public static LocalCluster in(Path directory, int founders) throws IOException {
        if (founders < 1) {
            throw new IllegalArgumentException("A cluster needs at least 1 founder, but got " + founders + ".");
        }
        return new LocalCluster(Files.createDirectories(directory), founders);
    }

    /** A cluster whose data and logs stay in a new directory under {@code target}. */
    public static LocalCluster inTarget(int founders) throws IOException {
        return in(Files.createTempDirectory(Files.createDirectories(Path.of("target")), "nodes"), founders);
    }

    /** A cluster whose data and logs are deleted when it closes. */
    public static LocalCluster temporary(int founders) throws IOException {
        LocalCluster cluster = in(Files.createTempDirectory("annulus-nodes"), founders);
        cluster.isTemporary = true;
        return cluster;
    }

    /** Sets a key, as {@link AnnulusConfig#with(String, String)} does, for all nodes that start from now on. */
    public LocalCluster set(String key, Object value) {
        return set(List.of(key + "=" + value));
    }

    /** The same for settings in the form {@code FILE/KEY=VALUE}. */
    public LocalCluster set(List<String> more) {
        settings.addAll(more);
        return this;
    }

    /** Adds a keyspace. A cluster that names keyspaces has {@code default} only if it names that too. */
    public LocalCluster withKeyspace(String name, String mode) {
        return set("annulus.keyspace-" + name + "/mode", mode);
    }

    /** Encrypts the traffic with a new key. */
    public LocalCluster withClusterKey() {
        Path key = directory.resolve("cluster.key");
        AnnulusConfig.createClusterKey(key);
        return set("annulus.transport/key.file", key);
    }

    /** Sets the main class and JVM options of the children. The class gets the arguments of {@link NodeProgram}. */
    public LocalCluster withProgram(Class<?> main, List<String> jvmOptions) {
        program = main;
        options = List.copyOf(jvmOptions);
        return this;
    }

    /** Routes the traffic to the nodes that exist so far. Call it before any starts. */
    public LocalCluster through(Route route) throws IOException {
        for (LocalNode node : nodes) {
            node.advertise(route.to(node.port()));
        }
        return this;
    }

    /** Adds a node without starting it. It owns no data until it is joined to the ring. */
    public LocalNode add() {
        LocalNode node = new LocalNode(this, nodes.size());
        nodes.add(node);
        return node;
    }

    /** Starts each stopped node in this JVM, and calls {@link #awaitServing}. A failure stops all nodes and keeps the logs. */
    public LocalCluster start() throws IOException, InterruptedException {
        return launch(LocalNode::start);
    }

    /** Starts each stopped node in a child JVM, and calls {@link #awaitServing}. A failure stops all nodes and keeps the logs. */
    public LocalCluster spawn() throws IOException, InterruptedException {
        return launch(LocalNode::spawn);
    }

    private interface Launcher {
        void launch(LocalNode node) throws IOException;
    }

    private LocalCluster launch(Launcher launcher) throws IOException, InterruptedException {
        try {
            for (LocalNode node : nodes) {
                if (!node.isRunning()) {
                    launcher.launch(node);
                }
            }
            awaitServing();
            return this;
        } catch (IOException | InterruptedException | RuntimeException e) {
            // The caller's try-with-resources does not hold the cluster yet.
            try {
                stopNodes();
            } catch (RuntimeException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** Waits until all started nodes serve and see as many members up. */
    public void awaitServing() throws IOException, InterruptedException {
        List<LocalNode> started = nodes.stream().filter(LocalNode::isStarted).toList();
        for (LocalNode node : started) {
            node.awaitServing();
        }
        embedded().forEach(node -> node.awaitMembersUp(started.size(), NodeProgram.START_SECONDS));
        for (LocalNode node : started) {
            if (!node.isEmbedded()) {
                node.ask(NodeProgram.AWAIT_MEMBERS, started.size());
            }
        }
    }

    public LocalNode node(int number) {
        if (number < 0 || number >= nodes.size()) {
            throw new IllegalArgumentException("There is no node " + number + ". Use 0 to " + (nodes.size() - 1) + ".");
        }
        return nodes.get(number);
    }

    public List<LocalNode> nodes() {
        return List.copyOf(nodes);
    }

    /** The nodes that run in this JVM. */
    public List<AnnulusNode> embedded() {
        return nodes.stream()
                .filter(LocalNode::isEmbedded)
                .map(LocalNode::embedded)
                .toList();
    }

    public AnnulusNode embedded(int number) {
        return node(number).embedded();
    }

    /** The child JVMs that were started, and not stopped or killed through their node. */
    public List<ChildProcess> children() {
        return nodes.stream()
                .filter(node -> node.isStarted() && !node.isEmbedded())
                .map(LocalNode::process)
                .distinct()
                .toList();
    }

    /** The addresses of the founders, separated by commas. */
    public String seeds() {
        return nodes.stream().limit(founders).map(LocalNode::address).collect(Collectors.joining(","));
    }

    /** Holds the logs and the data directories, and is the working directory of the children. */
    public Path directory() {
        return directory;
    }

    List<String> settings() {
        return settings;
    }

    List<String> command(List<String> ownOptions, List<String> arguments) throws IOException {
        return JavaCommand.of(
                directory, Stream.concat(options.stream(), ownOptions.stream()).toList(), program, arguments);
    }

    @Override
    public void close() throws IOException {
        stopNodes();
        if (isTemporary) {
            Directories.deleteTree(directory);
        }
    }

    /** Stops them together, because each may wait some seconds for the others. */
    private void stopNodes() {
        CompletableFuture.allOf(nodes.stream()
                        .map(node -> CompletableFuture.runAsync(node::close, Await.NEW_THREAD))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
