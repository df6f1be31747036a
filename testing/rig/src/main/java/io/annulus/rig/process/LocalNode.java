package io.annulus.rig.process;

import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One node of a {@link LocalCluster}. It runs in this JVM after {@link #start} or in a child after {@link #spawn}, and keeps its address and
 * data from one run to the next. Changes to its set-up apply at the next run. One thread.
 */
public final class LocalNode {

    private final LocalCluster cluster;
    private final String name;
    private final List<String> threads;
    private final int port = Ports.free();
    private final List<String> settings = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private Function<ProcessBuilder, ProcessBuilder> surroundings = Function.identity();
    private String host = Ports.HOST;
    private int advertisedPort = port;
    private Path directory;
    private AnnulusNode embedded;
    private ChildProcess process;
    private int spawns;
    private boolean needsChild;

    LocalNode(LocalCluster cluster, int number) {
        this.cluster = cluster;
        this.name = "node" + number;
        this.threads = NodeThreads.settingsOf(number);
        this.directory = cluster.directory().resolve(name);
    }

    /** Sets a key, as {@link AnnulusConfig#with(String, String)} does. It overrides the cluster's. */
    public LocalNode set(String key, Object value) {
        settings.add(key + "=" + value);
        return this;
    }

    /** Moves the node to another address. Any but a loopback address needs {@link LocalCluster#withClusterKey}. */
    public LocalNode at(String otherHost) {
        host = otherHost;
        return this;
    }

    /** Makes the other nodes send to another port than the one that this node binds, such as that of a relay. */
    public LocalNode advertise(int otherPort) {
        advertisedPort = otherPort;
        return this;
    }

    public LocalNode in(Path dataDirectory) {
        directory = dataDirectory.toAbsolutePath();
        return this;
    }

    /** Sets a system property of the child, which is how its program gets parameters. */
    public LocalNode property(String key, Object value) {
        options.add("-D" + key + "=" + value);
        return this;
    }

    /** Adds a change to the child's command or environment. A command prefix must exec the JVM, so that signals reach it. */
    public LocalNode under(UnaryOperator<ProcessBuilder> change) {
        surroundings = surroundings.andThen(change);
        needsChild = true;
        return this;
    }

    public String name() {
        return name;
    }

    /** The UDP port that the node binds. The TCP port of that number is free for the test. */
    public int port() {
        return port;
    }

    /** The advertised {@code host:port}. */
    public String address() {
        return host + ":" + advertisedPort;
    }

    public Path directory() {
        return directory;
    }

    /** All settings, as {@link NodeProgram} takes them. Later ones override earlier ones. */
    public List<String> settings() {
        List<String> all = new ArrayList<>(List.of(
                "annulus.node/name=" + name,
                "annulus.node/host=" + host,
                "annulus.node/port=" + advertisedPort,
                "annulus.node/seeds=" + cluster.seeds(),
                "annulus.node/data.directory=" + directory));
        if (advertisedPort != port) {
            all.add("annulus.transport/bind.address=" + host + ":" + port);
        }
        all.addAll(threads);
        all.addAll(cluster.settings());
        all.addAll(settings);
        return all;
    }

    /** Starts the node in this JVM. Does not wait for a ring. */
    public LocalNode start() {
        return start(UnaryOperator.identity());
    }

    /** The same, with a change to the configuration for this run. */
    public LocalNode start(UnaryOperator<AnnulusConfig> change) {
        requireStopped();
        if (needsChild) {
            throw new IllegalStateException(
                    name + " has its own disk, clock or path, which needs a child JVM. Call spawn().");
        }
        embedded = change.apply(NodeProgram.config(settings())).start();
        return this;
    }

    /** Starts the node in a child JVM, which logs to {@code NAME-RUN.log} in the cluster's directory. Does not wait for it. */
    public LocalNode spawn() throws IOException {
        return spawnWith(List.of());
    }

    /** The same, with further nodes in that JVM. They all end together. */
    public LocalNode spawnWith(List<LocalNode> others) throws IOException {
        requireStopped();
        List<String> arguments = settings();
        for (LocalNode other : others) {
            other.requireStopped();
            arguments.add(NodeProgram.NEXT_NODE);
            arguments.addAll(other.settings());
        }
        spawn(cluster.command(options, arguments), cluster.directory().resolve(name + "-" + ++spawns + ".log"));
        others.forEach(other -> other.process = process);
        return this;
    }

    /** Starts a command that brings its own configuration, such as that of another release or store. Wait for it through {@link #process}. */
    public LocalNode spawn(List<String> command, Path log) throws IOException {
        requireStopped();
        process = ChildProcess.start(surroundings.apply(new ProcessBuilder(command)), log);
        return this;
    }

    /** Starts the node in a Karaf that has Annulus or will deploy it. Wait for it and command it through that Karaf. */
    public LocalNode spawnIn(KarafProcess karaf) throws IOException {
        requireStopped();
        process = karaf.start(settings(), surroundings);
        return this;
    }

    private void requireStopped() {
        if (isRunning()) {
            throw new IllegalStateException(name + " is already running. Stop or kill it first.");
        }
        process = null;
    }

    public LocalNode awaitServing() throws IOException, InterruptedException {
        if (isEmbedded()) {
            embedded.awaitServing(NodeProgram.START_SECONDS);
        } else {
            process().awaitOutput(NodeProgram.READY);
        }
        return this;
    }

    public boolean isRunning() {
        return isEmbedded() || process != null && process.isAlive();
    }

    boolean isEmbedded() {
        return embedded != null;
    }

    /** Unlike {@link #isRunning}, it includes a child that has died by itself. */
    boolean isStarted() {
        return isEmbedded() || process != null;
    }

    public AnnulusNode embedded() {
        if (!isEmbedded()) {
            throw new IllegalStateException(name + " does not run in this JVM. Call start() first.");
        }
        return embedded;
    }

    public ChildProcess process() {
        if (process == null) {
            throw new IllegalStateException(name + " has no child JVM. Call spawn() first.");
        }
        return process;
    }

    /** Sends a command to the child and returns its reply. */
    public String ask(Object... words) throws IOException, InterruptedException {
        return process().ask(words);
    }

    /** Sends SIGKILL to the child and waits for its end. */
    public LocalNode kill() {
        process().kill();
        close();
        return this;
    }

    /** Stops the node cleanly, if it runs, and waits for its end. */
    public LocalNode stop() throws IOException, InterruptedException {
        if (process != null) {
            process.stop();
        }
        close();
        return this;
    }

    void close() {
        Optional.ofNullable(process).ifPresent(ChildProcess::kill);
        process = null;
        // A method reference would need the embedded jar, which the benchmarks of other stores lack.
        if (embedded != null) {
            embedded.close();
        }
        embedded = null;
    }
}
