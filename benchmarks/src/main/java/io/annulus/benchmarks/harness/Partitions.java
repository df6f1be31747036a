package io.annulus.benchmarks.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/** Relays the datagrams between members, and drops those that cross a partition. */
public final class Partitions implements AutoCloseable {
    private final Queue<DatagramSocket> sockets = new ConcurrentLinkedQueue<>();

    /** The ports of the member that is cut off. */
    private volatile Set<Integer> isolated = Set.of();

    private interface Handler {
        void accept(DatagramPacket packet) throws IOException;
    }

    /** Opens a port that leads to another. Each sender gets a port of its own for the replies. */
    public int portFor(int target) throws IOException {
        DatagramSocket front = open();
        Map<Integer, DatagramSocket> backs = new HashMap<>();
        listen(front, packet -> {
            int source = packet.getPort();
            if (!backs.containsKey(source)) {
                backs.put(source, open());
                listen(backs.get(source), reply -> forward(reply, front, source));
            }
            forward(packet, backs.get(source), target);
        });
        return front.getLocalPort();
    }

    /** Drops what is sent to or from any UDP port of a process. */
    public void isolate(long pid) throws IOException, InterruptedException {
        isolated = ChildProcess.run(
                        List.of("ss", "-Huanp"), Path.of("target", "ss.log").toAbsolutePath(), Duration.ofMinutes(1))
                .lines()
                .filter(line -> line.contains("pid=" + pid + ","))
                .map(line -> Integer.valueOf(line.split("\\s+")[3].replaceAll(".*:", "")))
                .collect(Collectors.toSet());
        if (isolated.size() < 2) {
            throw new IOException("Process " + pid + " is no member. It has the UDP ports " + isolated + ".");
        }
    }

    /** Drops only the messages to a member, so that its own writes may be applied without its learning of it. */
    public void deafen(int port) {
        isolated = Set.of(port);
    }

    public void heal() {
        isolated = Set.of();
    }

    private void forward(DatagramPacket packet, DatagramSocket through, int port) throws IOException {
        if (!isolated.contains(packet.getPort()) && !isolated.contains(port)) {
            through.send(
                    new DatagramPacket(packet.getData(), packet.getLength(), InetAddress.getLoopbackAddress(), port));
        }
    }

    private DatagramSocket open() throws IOException {
        DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        sockets.add(socket);
        return socket;
    }

    private static void listen(DatagramSocket socket, Handler handler) {
        new Thread(
                        () -> {
                            byte[] buffer = new byte[65_507];
                            try {
                                while (true) {
                                    DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                                    socket.receive(packet);
                                    handler.accept(packet);
                                }
                            } catch (IOException e) {
                                if (!socket.isClosed()) {
                                    throw new UncheckedIOException(e);
                                }
                            }
                        },
                        "relay")
                .start();
    }

    @Override
    public void close() {
        sockets.forEach(DatagramSocket::close);
    }
}
