package io.annulus.rig.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RelayTest {

    @Test
    void roughRelayLosesRepeatsAndReorders() throws IOException {
        List<Integer> received = new ArrayList<>();
        try (Relay relay = new Relay();
                DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            relay.roughen(10);
            int port = relay.portFor(socket.getLocalPort());
            for (byte number = 0; number < 100; number++) {
                socket.send(new DatagramPacket(new byte[] {number}, 1, socket.getLocalAddress(), port));
            }
            socket.setSoTimeout(60_000);
            for (byte[] next = {0}; next[0] < 90; received.add((int) next[0])) {
                socket.receive(new DatagramPacket(next, 1));
            }
        }

        assertFalse(IntStream.range(0, 80).allMatch(received::contains), "none lost: " + received);
        assertTrue(Set.copyOf(received).size() < received.size(), "none repeated: " + received);
        assertFalse(received.stream().sorted().toList().equals(received), "none overtaken: " + received);
    }
}
