package io.annulus.rig.process;

import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A node that also reports its clocks and routes, and exchanges packets of given sizes. */
public final class ProbingNode implements ChildProgram.Commands {
    /** Each node has a network of its own when it listens. */
    private static final int PORT = 9_000;

    private static final int HEADER_BYTES = 28;

    private final ChildProgram.Commands standard;
    private DatagramSocket socket;

    private ProbingNode(AnnulusNode node) {
        standard = NodeProgram.commands(node);
    }

    public static void main(String[] settings) {
        NodeProgram.run(settings, ProbingNode::new);
    }

    @Override
    public String answer(String line) throws IOException, InterruptedException {
        List<String> words = List.of(line.split(" "));
        return switch (words.get(0)) {
            case "millis" -> Long.toString(System.currentTimeMillis());
            case "nanos" -> Long.toString(System.nanoTime());
            case "listen" -> listen();
            case "send" -> send(InetAddress.getByName(words.get(1)), words.subList(2, words.size()));
            case "receive" -> receive();
            case "route" ->
                ChildProcess.run(
                                List.of("ip", "-o", "route", "get", words.get(1)),
                                Path.of("route.log").toAbsolutePath(),
                                Duration.ofMinutes(1))
                        .strip();
            default -> standard.answer(line);
        };
    }

    private String listen() throws IOException {
        socket = new DatagramSocket(PORT);
        return "listening";
    }

    private String send(InetAddress host, List<String> sizes) throws IOException {
        for (String size : sizes) {
            byte[] payload = new byte[Integer.parseInt(size) - HEADER_BYTES];
            socket.send(new DatagramPacket(payload, payload.length, host, PORT));
        }
        return "sent";
    }

    private String receive() throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
        socket.receive(packet);
        return Integer.toString(packet.getLength() + HEADER_BYTES);
    }
}
