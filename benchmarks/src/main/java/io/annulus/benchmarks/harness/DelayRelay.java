package io.annulus.benchmarks.harness;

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
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Forwards datagrams between ports on loopback after a delay, for machines without netem. One thread serves all ports. */
public final class DelayRelay implements AutoCloseable {

    /** Further datagrams are dropped, as by a router. */
    private static final int MAX_QUEUED = 100_000;

    private static final int BATCH = 64;

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocate(65_507);
    private final Deque<Datagram> queue = new ArrayDeque<>();
    private final Thread thread = new Thread(this::run, "delay-relay");

    /** Written by the owner and read by the relay's thread. */
    private volatile long delayNanos;

    private volatile int cutPort;

    private volatile boolean isClosed;

    /** The socket from which a datagram leaves, and its destination. */
    private record Route(DatagramChannel from, SocketAddress to) {}

    private record Datagram(Route route, byte[] bytes, long dueNanos) {}

    /** Chooses the route of a datagram that has arrived at a socket. */
    private interface Router {
        Route routeFrom(SocketAddress source) throws IOException;
    }

    public DelayRelay() throws IOException {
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

    /** Drops everything that is sent to one of the relay's ports, or nothing for 0. */
    public void cut(int port) {
        cutPort = port;
    }

    private static DatagramChannel open() throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        channel.setOption(StandardSocketOptions.SO_RCVBUF, 16 << 20);
        channel.configureBlocking(false);
        return channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private void register(DatagramChannel channel, Router router) throws IOException {
        channel.register(selector, SelectionKey.OP_READ, router);
    }

    private void run() {
        try {
            while (!isClosed) {
                selector.select(1);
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
            if (queue.size() < MAX_QUEUED && channel.socket().getLocalPort() != cutPort) {
                byte[] bytes = Arrays.copyOf(buffer.array(), buffer.position());
                queue.add(new Datagram(router.routeFrom(source), bytes, System.nanoTime() + delayNanos));
            }
        }
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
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
