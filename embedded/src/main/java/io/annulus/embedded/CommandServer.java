package io.annulus.embedded;

import io.annulus.api.cluster.NodeSettings;
import io.annulus.spi.text.EscapedLog;
import io.annulus.spi.text.Quoted;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.keys.TransportKeys;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts commands from terminals on the node's host, and runs each on a thread of its own. */
final class CommandServer {

    static final int MAX_COMMANDS = 16;

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(CommandServer.class));
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final CommandSocket socket;
    private final Path client;
    private final IntFunction<CommandTarget> targets;
    private final Thread acceptor = thread("kv-commands", this::acceptAll);
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();

    private CommandServer(CommandSocket socket, Path client, IntFunction<CommandTarget> targets) {
        this.socket = socket;
        this.client = client;
        this.targets = targets;
    }

    /**
     * Starts the server of a node that has locked its data directory. A failure is logged, because the node can serve without commands.
     *
     * @param parts the services that commands look up by type
     * @return stops the server
     */
    static AutoCloseable start(AnnulusConfig config, Configuration keys, NodeSettings node, List<Object> parts) {
        List<Object> services = Stream.concat(parts.stream(), Stream.of(node, new ConfiguredKeys(config.clusterKey())))
                .toList();
        Path data = node.dataDirectory().toAbsolutePath();
        try {
            CommandSocket socket =
                    CommandSocket.open(Path.of(System.getProperty("java.io.tmpdir")), node.node() + " " + data);
            CommandServer server = new CommandServer(
                    socket,
                    writeClient(data, socket),
                    columns -> new CommandTarget(inEffect(config, keys), services, columns));
            server.acceptor.start();
            LOG.info(
                    "Run commands on node {} with: java -jar {} kv:status",
                    node.node(),
                    Quoted.forShell(server.client));
            return server::close;
        } catch (IOException | UnsupportedOperationException e) {
            LOG.warn(
                    "Node {} accepts no commands from a terminal: {}. Set java.io.tmpdir to a short, writable, local path.",
                    node.node(),
                    e.toString());
            return () -> {};
        }
    }

    /** Adds the settings that typed methods of the configuration have set. */
    private static Configuration inEffect(AnnulusConfig config, Configuration keys) {
        Configuration all = config.limits().addTo(keys);
        return config.clusterKey()
                .map(file -> all.with(
                        TransportKeys.FILE.pid(),
                        all.values(TransportKeys.FILE).with(TransportKeys.KEY_FILE, file.toString())))
                .orElse(all);
    }

    /** A node that starts on a full disk needs its commands most. */
    private static Path writeClient(Path data, CommandSocket socket) throws IOException {
        try {
            return ClientJar.write(data, socket.path());
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be written to {}, and goes to {} instead: {}",
                    ClientJar.NAME,
                    data,
                    socket.path().getParent(),
                    e.toString());
        }
        try {
            return ClientJar.write(socket.path().getParent(), socket.path());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    static Thread thread(String name, Runnable task) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        return thread;
    }

    private void acceptAll() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                SocketChannel channel = socket.accept();
                if (running.size() < MAX_COMMANDS) {
                    Thread command = thread("kv-command", () -> serve(channel));
                    running.add(command);
                    command.start();
                } else {
                    try (channel) {
                        new CommandConnection(channel)
                                .refuse(MAX_COMMANDS
                                        + " commands are already running on this node. End one and retry.");
                    }
                }
            } catch (ClosedChannelException stopped) {
                return;
            } catch (IOException e) {
                LOG.warn("A command could not be accepted: {}", e.toString());
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private void serve(SocketChannel channel) {
        try (channel) {
            CommandConnection connection = new CommandConnection(channel);
            if (socket.admits(channel)) {
                connection.serve(targets);
            } else {
                connection.refuse("Only the user " + socket.owner().getName() + " may run commands on this node.");
            }
        } catch (IOException e) {
            LOG.debug("A client left before its command ended.", e);
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    private void close() {
        try (socket) {
            stop(List.of(acceptor));
            stop(List.copyOf(running));
            Files.deleteIfExists(client);
        } catch (IOException e) {
            LOG.warn("{} or its socket could not be removed; the next start replaces them: {}", client, e.toString());
        }
    }

    private static void stop(List<Thread> threads) {
        threads.forEach(Thread::interrupt);
        long deadlineNanos = System.nanoTime() + CLOSE_NANOS;
        try {
            for (Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
