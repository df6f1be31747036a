package io.annulus.rig.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Forwards datagrams between ports on loopback, and cuts, delays, loses, repeats or reorders them. One thread of its own serves all ports. */
public final class Relay implements AutoCloseable {

    /** Further datagrams are dropped, as by a router. */
    private static final int MAX_QUEUED = 100_000;

    private static final int BATCH = 64;

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocate(65_507);
    private final Deque<Datagram> queue = new ArrayDeque<>();
    private final Map<Route, Datagram> overtaken = new HashMap<>();
    private final Random random = new Random(1);
    private final Thread thread = new Thread(this::run, "rig-relay");

    /** Written by the owner and read by the relay's thread. */
    private volatile long delayNanos;

    private volatile int roughPercent;
    private volatile Set<Integer> cutPorts = Set.of();

    private volatile boolean isClosed;

    /** The socket from which a datagram leaves, and its destination. */
    private record Route(DatagramChannel from, SocketAddress to) {}

    private record Datagram(Route route, byte[] bytes, long dueNanos) {}

    /** Chooses the route of a datagram that has arrived at a socket. */
    private interface Router {
        Route routeFrom(SocketAddress source) throws IOException;
    }

    public Relay() throws IOException {
        thread.setDaemon(true);
        thread.start();
    }

    /** Opens and returns a port that leads to another one. Each sender gets its own source port, as behind NAT. */
    public int portFor(int targetPort) throws IOException {
        SocketAddress target = new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort);
        Map<SocketAddress, Route> routes = new HashMap<>();
        DatagramChannel front = open();
        register(front, source -> {
            if (!routes.containsKey(source)) {
                DatagramChannel back = open();
                register(back, node -> new Route(front, source));
                routes.put(source, new Route(back, target));
            }
            return routes.get(source);
        });
        return front.socket().getLocalPort();
    }

    /** Delays each direction by half of this time. */
    public void setRoundTrip(long millis) {
        delayNanos = TimeUnit.MILLISECONDS.toNanos(millis) / 2;
    }

    /** Of a hundred datagrams each way, loses so many, sends so many twice, and lets so many be overtaken by the next one. */
    public void roughen(int percent) {
        roughPercent = percent;
    }

    /** Drops what is sent to or from any UDP port of a process. It replaces an earlier cut. */
    public void isolate(long pid) throws IOException, InterruptedException {
        Path log = Files.createTempFile("annulus-sockets", ".log");
        Set<Integer> ports = ChildProcess.run(List.of("ss", "-Huanp"), log, Duration.ofMinutes(1))
                .lines()
                .filter(line -> line.contains("pid=" + pid + ","))
                .map(line -> Integer.valueOf(line.split("\\s+")[3].replaceAll(".*:", "")))
                .collect(Collectors.toSet());
        Files.delete(log);
        if (ports.size() < 2) {
            throw new IOException("Process " + pid + " is not a node. It has the UDP ports " + ports + ".");
        }
        cutPorts = ports;
    }

    /** Cuts only the port that a node binds, so that its own writes may be applied without its learning of it. It replaces an earlier cut. */
    public void deafen(int port) {
        cutPorts = Set.of(port);
    }

    /** Ends the cut. */
    public void heal() {
        cutPorts = Set.of();
    }

    private static DatagramChannel open() throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        channel.setOption(StandardSocketOptions.SO_RCVBUF, 16 << 20);
        channel.configureBlocking(false);
        return channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private void register(DatagramChannel channel, Router router) throws IOException {
        channel.register(selector, SelectionKey.OP_READ, router);
        selector.wakeup();
    }

    private void run() {
        try {
            while (!isClosed) {
                selector.select(queue.isEmpty() ? 0 : 1);
                for (SelectionKey key : selector.selectedKeys()) {
                    receive((DatagramChannel) key.channel(), (Router) key.attachment());
                }
                selector.selectedKeys().clear();
                while (!queue.isEmpty() && System.nanoTime() - queue.element().dueNanos() >= 0) {
                    Datagram due = queue.remove();
                    due.route()
                            .from()
                            .send(ByteBuffer.wrap(due.bytes()), due.route().to());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The relay failed.", e);
        }
    }

    private void receive(DatagramChannel channel, Router router) throws IOException {
        for (int i = 0; i < BATCH; i++) {
            SocketAddress source = channel.receive(buffer.clear());
            if (source == null) {
                return;
            }
            Route route = router.routeFrom(source);
            if (queue.size() < MAX_QUEUED && !isCut(source) && !isCut(route.to())) {
                byte[] bytes = Arrays.copyOf(buffer.array(), buffer.position());
                enqueue(new Datagram(route, bytes, System.nanoTime() + delayNanos));
            }
        }
    }

    private boolean isCut(SocketAddress address) {
        return cutPorts.contains(((InetSocketAddress) address).getPort());
    }

    private void enqueue(Datagram datagram) {
        int fate = random.nextInt(100);
        if (fate < roughPercent
                || fate < 2 * roughPercent && overtaken.putIfAbsent(datagram.route(), datagram) == null) {
            return;
        }
        queue.add(datagram);
        if (fate < 3 * roughPercent) {
            queue.add(datagram);
        }
        Optional.ofNullable(overtaken.remove(datagram.route())).ifPresent(queue::add);
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (SelectionKey key : List.copyOf(selector.keys())) {
            key.channel().close();
        }
        selector.close();
    }
}
