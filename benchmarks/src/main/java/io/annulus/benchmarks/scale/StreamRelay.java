package io.annulus.benchmarks.scale;

import io.annulus.rig.process.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Forwards TCP connections on loopback after a delay. It acknowledges at once, so TCP's own slow start is not modelled. */
final class StreamRelay implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int MOST_CHUNKS = 4_096;

    /** No bytes mark the end of a stream. */
    private record Chunk(byte[] bytes, long dueNanos) {}

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    private final long delayNanos;

    StreamRelay(long roundTripMillis) {
        delayNanos = TimeUnit.MILLISECONDS.toNanos(roundTripMillis) / 2;
    }

    /** Opens and returns a port that leads to another one. */
    int portFor(int targetPort) throws IOException {
        ServerSocket front = new ServerSocket(Ports.free(), 0, InetAddress.getLoopbackAddress());
        sockets.add(front);
        start(() -> {
            while (!front.isClosed()) {
                Socket caller = front.accept();
                sockets.add(caller);
                Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                sockets.add(target);
                forward(caller, target);
                forward(target, caller);
            }
        });
        return front.getLocalPort();
    }

    private void forward(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> queue = new ArrayBlockingQueue<>(MOST_CHUNKS);
        start(() -> {
            byte[] buffer = new byte[CHUNK_BYTES];
            try {
                for (int read = from.getInputStream().read(buffer);
                        read > 0;
                        read = from.getInputStream().read(buffer)) {
                    queue.put(new Chunk(Arrays.copyOf(buffer, read), System.nanoTime() + delayNanos));
                }
            } catch (IOException e) {
                // The other direction closes the socket when it ends.
                if (!from.isClosed()) {
                    throw e;
                }
            } finally {
                queue.offer(new Chunk(new byte[0], 0));
            }
        });
        start(() -> {
            try (to) {
                for (Chunk next = queue.take(); next.bytes().length > 0; next = queue.take()) {
                    TimeUnit.NANOSECONDS.sleep(next.dueNanos() - System.nanoTime());
                    to.getOutputStream().write(next.bytes());
                }
            }
        });
    }

    private void start(Work work) {
        threads.execute(() -> {
            try {
                work.run();
            } catch (IOException e) {
                if (!threads.isShutdown()) {
                    System.err.println("A connection of the relay has ended: " + e);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
