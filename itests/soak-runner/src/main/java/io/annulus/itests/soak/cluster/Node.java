package io.annulus.itests.soak.cluster;

import io.annulus.api.watch.NodeWatch;
import io.annulus.itests.soak.check.Readiness;
import io.annulus.itests.soak.check.Resource;
import io.annulus.itests.soak.check.Sample;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalNode;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One node of the soak, through all its restarts. The main thread starts and stops it, and any thread may call it. */
public final class Node {
    static final long POLL_MILLIS = 200;

    private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
    private static final Duration JOB_LIMIT = Duration.ofMinutes(10);

    private final String name;
    private final LocalNode local;
    private final Launcher launcher;
    private final Path socket;
    private final Path files;
    private final Readiness readiness = new Readiness();
    private ServerSocketChannel listener;
    private volatile Connection connection;
    private volatile boolean running;

    private volatile NodeUsage usage;

    /** False once the process is told to end. Guarded by this. */
    private boolean sampled;

    interface Launcher {
        void launch() throws IOException;
    }

    Node(String name, LocalNode local, Launcher launcher, Path socket, Path files) {
        this.name = name;
        this.local = local;
        this.launcher = launcher;
        this.socket = socket;
        this.files = files;
    }

    public String name() {
        return name;
    }

    public boolean is(String other) {
        return name.equals(other);
    }

    public Readiness readiness() {
        return readiness;
    }

    LocalNode process() {
        return local;
    }

    boolean isRunning() {
        return running;
    }

    public void launch() throws IOException {
        Files.deleteIfExists(socket);
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        listener.configureBlocking(false);
        launcher.launch();
    }

    /** Waits for the readiness check and nothing else, as a load balancer does. The node then gets calls. */
    public void awaitReady() throws IOException, InterruptedException {
        awaitReady(JOB_LIMIT);
    }

    void awaitReady(Duration limit) throws IOException, InterruptedException {
        await("its agent", limit, () -> {
            SocketChannel channel = listener.accept();
            if (channel != null) {
                connection = new Connection(name, channel);
            }
            return channel != null;
        });
        try {
            await("readiness", limit, () -> objections(NodeWatch.Question.READY).isEmpty());
        } catch (IllegalStateException e) {
            throw new IOException(e.getMessage() + " " + complaints(), e);
        }
        usage = new NodeUsage(local.process().pid());
        setSampled(true);
        running = true;
    }

    public void stop() throws IOException, InterruptedException {
        setSampled(false);
        local.stop();
        disconnect();
    }

    public void kill() throws IOException {
        setSampled(false);
        local.kill();
        disconnect();
    }

    void disconnect() throws IOException {
        running = false;
        readiness.checked(false, 0);
        if (listener != null) {
            listener.close();
        }
        if (connection != null) {
            connection.close();
        }
    }

    /** A call that may fail. */
    public Reply call(String command, List<?> arguments) {
        return connection.call(CALL_LIMIT, command, arguments);
    }

    /** An operator's command, which must succeed within ten minutes. */
    public List<String> operate(String command, Object... arguments) throws IOException {
        Reply reply = connection.call(JOB_LIMIT, command, List.of(arguments));
        if (!reply.ending().succeeded()) {
            throw new IOException("'" + command + "' failed on " + name + ": "
                    + reply.fields().get(0));
        }
        return reply.fields();
    }

    /** Waits up to ten minutes. Fails at once if the process exits. */
    public void await(String what, Await.Condition<IOException> condition) throws IOException, InterruptedException {
        await(what, JOB_LIMIT, condition);
    }

    private void await(String what, Duration limit, Await.Condition<IOException> condition)
            throws IOException, InterruptedException {
        Await.until(name + " reports " + what, limit, () -> {
            if (!local.isRunning()) {
                throw new IOException(name + " exited before it reported " + what + ". See its log.");
            }
            Await.millis(POLL_MILLIS);
            return condition.holds();
        });
    }

    /** Its problems as {@code KIND: TEXT}, its alarms as {@code alarm KIND: TEXT}, and the objections of its checks as {@code live: TEXT} and {@code ready: TEXT}. */
    List<String> complaints() {
        return Stream.of(
                        call("problems", List.of()).fields(),
                        call("alarms", List.of()).fields(),
                        objections(NodeWatch.Question.LIVE),
                        objections(NodeWatch.Question.READY))
                .flatMap(List::stream)
                .toList();
    }

    private List<String> objections(NodeWatch.Question question) {
        return call("objections", List.of(question)).fields().stream()
                .map(text -> question.name().toLowerCase(Locale.ROOT) + ": " + text)
                .toList();
    }

    Optional<Long> loopWaitMillis() throws IOException {
        return usage.loopWaitMillis();
    }

    private synchronized void setSampled(boolean wanted) {
        sampled = wanted;
    }

    synchronized Optional<Sample> sample(long millis, int peers) throws IOException {
        if (!sampled) {
            return Optional.empty();
        }
        Map<Resource, Double> used = usage.measure(files);
        used.put(Resource.HEAP, Long.parseLong(operate("heap").get(0)) / Resource.MIB);
        return Optional.of(new Sample(name, usage.pid(), millis, peers, used));
    }
}
