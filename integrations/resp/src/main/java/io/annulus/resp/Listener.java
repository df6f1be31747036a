package io.annulus.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.spi.text.EscapedLog;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections, gives them turns, and closes those that exceed a limit. It runs on one thread, and others only post tasks. */
final class Listener {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Listener.class));
    private static final int BACKLOG = 4096;
    private static final int ACCEPTS_PER_TURN = 64;
    private static final int MOST_ANONYMOUS = 256;
    private static final long SWEEP_MILLIS = 200;
    private static final long RETRY_MILLIS = 10;
    private static final long SECOND = 1_000_000_000L;
    private static final long LOGIN_NANOS = 10 * SECOND;
    private static final long STALL_NANOS = 60 * SECOND;
    private static final long SCARCE_STALL_NANOS = 2 * SECOND;
    private static final long STARVED_NANOS = 5 * SECOND;
    private static final long STOP_NANOS = 5 * SECOND;

    private final Shared server;
    private final BooleanSupplier isDraining;
    private final Selector selector;
    private final ServerSocketChannel socket;

    /** Present if clients have no passwords. */
    private final Optional<LocalClients> localClients;

    private final ByteBuffer scratch = ByteBuffer.allocateDirect(64 << 10);

    /** Has at most one task for each running command. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean isAsleep = new AtomicBoolean();
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final Set<Connection> anonymous = new LinkedHashSet<>();
    private final Set<Connection> starved = new LinkedHashSet<>();
    private Set<Connection> due = new LinkedHashSet<>();
    private long sweptNanos = System.nanoTime();
    private long retriedNanos = sweptNanos;

    /** Set by the closing thread. */
    private volatile OptionalLong stopNanos = OptionalLong.empty();

    /** Read by whoever asks for the problems. */
    private volatile Optional<Overload> overload = Optional.empty();

    /** Read by whoever asks for the metrics. */
    private volatile boolean isAccepting = true;

    private record Overload(String message, long nanos) {}

    Listener(Shared server, BooleanSupplier isDraining) throws IOException {
        this.server = server;
        this.isDraining = isDraining;
        socket = ServerSocketChannel.open();
        try {
            socket.bind(server.config().address(), BACKLOG).configureBlocking(false);
            localClients =
                    server.config().users().isPresent() ? Optional.empty() : Optional.of(new LocalClients(port()));
            selector = Selector.open();
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        socket.register(selector, SelectionKey.OP_ACCEPT);
    }

    int port() {
        return socket.socket().getLocalPort();
    }

    /** Whether it served clients at the last sweep. */
    boolean isAccepting() {
        return isAccepting;
    }

    void stop() {
        stopNanos = OptionalLong.of(System.nanoTime());
        selector.wakeup();
    }

    /** The limit that cost a client its connection within the last minute. */
    Optional<String> recentOverload() {
        return overload.filter(last -> System.nanoTime() - last.nanos() < 60 * SECOND)
                .map(Overload::message);
    }

    void run() throws IOException {
        try (selector;
                socket) {
            while (stopNanos.isEmpty()
                    || !connections.isEmpty() && System.nanoTime() - stopNanos.getAsLong() < STOP_NANOS) {
                select();
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
                keepTime(System.nanoTime());
                Set<Connection> now = due;
                due = new LinkedHashSet<>();
                now.forEach(this::turn);
                server.window().resume();
                server.scriptWindow().resume();
            }
        } finally {
            List.copyOf(connections).forEach(this::close);
        }
    }

    private void select() throws IOException {
        isAsleep.set(true);
        if (tasks.isEmpty() && due.isEmpty()) {
            selector.select(this::selected, starved.isEmpty() ? SWEEP_MILLIS : RETRY_MILLIS);
        } else {
            isAsleep.set(false);
            selector.selectNow(this::selected);
        }
        isAsleep.set(false);
    }

    private void selected(SelectionKey key) {
        if (key.channel() == socket) {
            accept(key);
        } else if (key.isValid() && key.attachment() instanceof Connection connection) {
            connection.selected();
            due.add(connection);
        }
    }

    private void post(Connection connection, Runnable task) {
        tasks.add(() -> {
            task.run();
            due.add(connection);
        });
        if (isAsleep.compareAndSet(true, false)) {
            selector.wakeup();
        }
    }

    /** If it cannot accept, clients wait in the backlog until the next sweep. */
    private void accept(SelectionKey key) {
        List<SocketChannel> unchecked = new ArrayList<>();
        try {
            for (int i = 0; i < ACCEPTS_PER_TURN; i++) {
                if (!makeRoomForLogin()) {
                    key.interestOps(0);
                    break;
                }
                SocketChannel channel = socket.accept();
                if (channel == null) {
                    break;
                } else if (localClients.isPresent()) {
                    unchecked.add(channel);
                } else {
                    admit(channel, true);
                }
            }
        } catch (IOException e) {
            cannotAccept(key, e);
        }
        localClients.ifPresent(clients -> admitOwnUser(key, clients, unchecked));
    }

    private void admitOwnUser(SelectionKey key, LocalClients clients, List<SocketChannel> channels) {
        Set<SocketChannel> trusted = Set.of();
        try {
            trusted = clients.trustedAmong(channels);
        } catch (IOException e) {
            cannotAccept(key, e);
        }
        for (SocketChannel channel : channels) {
            try {
                admit(channel, trusted.contains(channel));
            } catch (IOException e) {
                cannotAccept(key, e);
            }
        }
    }

    private void cannotAccept(SelectionKey key, IOException cause) {
        key.interestOps(0);
        overloaded("The Redis port could not accept a connection: " + cause.getMessage()
                + ". Check the limit of open files.");
    }

    private boolean makeRoomForLogin() {
        if (anonymous.size() >= MOST_ANONYMOUS) {
            Connection oldest = anonymous.iterator().next();
            if (System.nanoTime() - oldest.openedNanos > SECOND) {
                evict(oldest);
            }
        }
        return anonymous.size() < MOST_ANONYMOUS;
    }

    private void admit(SocketChannel channel, boolean mayConnect) throws IOException {
        try {
            channel.configureBlocking(false);
            if (!mayConnect) {
                refuse(
                        channel,
                        "DENIED Only the node's user may connect without a password. Set users.file in annulus.resp.");
            } else if (isEnding()) {
                refuse(channel, "TRYAGAIN This node is draining. Connect to another node.");
            } else if (server.sentinel().turnsClientsAway()) {
                refuse(channel, "TRYAGAIN This node cannot reach the keys of database 0. Connect to another node.");
            } else if (connections.size() >= server.config().maxConnections()) {
                overloaded("The Redis port refused a client at its limit of " + connections.size()
                        + " connections. Use smaller pools, or see max.connections in annulus.resp.");
                refuse(channel, "ERR max number of clients reached");
            } else {
                open(channel);
            }
        } catch (IOException e) {
            LOG.debug("A new Redis connection failed.", e);
            channel.close();
        }
    }

    private void refuse(SocketChannel channel, String error) throws IOException {
        server.statistics().refused.incrementAndGet();
        if (server.config().tls().isEmpty()) {
            channel.write(UTF_8.encode("-" + error + "\r\n"));
        }
        channel.close();
    }

    private void open(SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        Wire wire = server.config()
                .tls()
                .<Wire>map(tls -> new TlsWire(channel, tls))
                .orElseGet(() -> new Wire(channel));
        SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
        Connection connection = new Connection(
                key,
                wire,
                new ClientState(server.statistics().accepted.incrementAndGet(), server, channel.socket()),
                this::post);
        key.attach(connection);
        connections.add(connection);
        if (connection.client.user.isEmpty()) {
            anonymous.add(connection);
        }
        server.statistics().connections.set(connections.size());
    }

    private void turn(Connection connection) {
        starved.remove(connection);
        try {
            switch (connection.turn(scratch)) {
                case EVENT -> {}
                case TURN -> due.add(connection);
                case MEMORY -> starved.add(connection);
                case CLOSE -> close(connection);
            }
        } catch (IOException e) {
            LOG.debug("Redis connection {} failed.", connection.client.id, e);
            close(connection);
        } catch (RuntimeException e) {
            LOG.error("Redis connection {} failed unexpectedly.", connection.client.id, e);
            close(connection);
        }
        if (connection.client.user.isPresent()) {
            anonymous.remove(connection);
        }
    }

    private void keepTime(long nowNanos) {
        if (TimeUnit.NANOSECONDS.toMillis(nowNanos - retriedNanos) >= RETRY_MILLIS) {
            retriedNanos = nowNanos;
            due.addAll(starved);
        }
        if (TimeUnit.NANOSECONDS.toMillis(nowNanos - sweptNanos) >= SWEEP_MILLIS) {
            sweptNanos = nowNanos;
            socket.keyFor(selector).interestOps(SelectionKey.OP_ACCEPT);
            List.copyOf(connections).forEach(connection -> checkLimits(connection, nowNanos));
            isAccepting = !isEnding() && !server.sentinel().turnsClientsAway();
            if (!isAccepting) {
                connections.forEach(connection -> connection.client.isEnding = true);
                due.addAll(connections);
            }
            List<Connection> subscribers = connections.stream()
                    .filter(each -> !each.client.isEnding && each.client.subscriptions.hearsSwitches())
                    .toList();
            if (server.sentinel()
                    .publishSwitch(subscribers.stream().map(each -> each.client).toList(), nowNanos)) {
                due.addAll(subscribers);
            }
        }
    }

    private void checkLimits(Connection connection, long nowNanos) {
        long stalled = connection.stalledNanos(nowNanos);
        if (connection.isLingering() && stalled > SECOND) {
            close(connection);
        } else if (!starved.isEmpty()
                && stalled > (starved.contains(connection) ? STARVED_NANOS : SCARCE_STALL_NANOS)) {
            overloaded(
                    "The Redis port disconnected a stalled client because its "
                            + server.config().maxBufferBytes()
                            + " bytes of buffers were full. Fix clients that do not read, or raise max.buffer.bytes in annulus.resp.");
            evict(connection);
        } else if (stalled > STALL_NANOS && connection.hasBacklog()) {
            overloaded(
                    "The Redis port disconnected a client that sent commands and read no replies. Keep such a pipeline below "
                            + server.budget().mostBacklogBytes()
                            + " bytes, or raise max.buffer.bytes in annulus.resp.");
            evict(connection);
        } else if (stalled > STALL_NANOS
                || connection.client.user.isEmpty() && nowNanos - connection.openedNanos > LOGIN_NANOS) {
            evict(connection);
        }
    }

    private boolean isEnding() {
        return stopNanos.isPresent() || isDraining.getAsBoolean();
    }

    private void overloaded(String message) {
        if (recentOverload().isEmpty()) {
            LOG.warn("{}", message);
        }
        overload = Optional.of(new Overload(message, System.nanoTime()));
    }

    private void evict(Connection connection) {
        server.statistics().evicted.incrementAndGet();
        close(connection);
    }

    private void close(Connection connection) {
        connections.remove(connection);
        anonymous.remove(connection);
        starved.remove(connection);
        server.statistics().connections.set(connections.size());
        try {
            connection.close();
        } catch (IOException e) {
            LOG.debug("Redis connection {} did not close cleanly.", connection.client.id, e);
        }
    }
}
