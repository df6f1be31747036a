package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One node with 256 MB, which exits if its heap is full, and clients that misbehave at the same time. */
class SmallHeapProof {
    private static final String LARGE = "v".repeat(1_000_000);

    private final List<RawClient> clients = new ArrayList<>();
    private int port;
    private RawClient good;

    @AfterEach
    void closeClients() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
    }

    @Test
    void theNodeKeepsServing() throws Exception {
        try (Processes nodes =
                new Processes(1, same -> same, "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1")) {
            nodes.start(0);
            nodes.awaitServing();
            port = nodes.port(0);
            good = connect();
            for (int i = 0; i < 64; i++) {
                assertEquals("+OK", good.call("SET big" + i + " " + LARGE));
            }
            for (int i = 0; i < 10_000; i++) {
                connect().expect("PING -> +PONG");
            }
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + nodes.pid(0) + "/task"))) {
                assertTrue(threads.count() < 100);
            }
            serves("10,000 idle connections");
            refused("*1\r\n$2147483648\r\n", "invalid bulk length");
            refused("*1\r\n".repeat(100_000), "expected '$'");
            slowReaders(1);
            slowReaders(200);
            for (RawClient idle : clients.subList(1, 5001)) {
                idle.write("*2\r\n$4\r\nECHO\r\n$4000000\r\nv");
            }
            serves("5,000 unfinished arguments of 4 MB");
            Nodes.await("stalled clients are gone", () -> good.metric("connections_evicted") > 4900);
            assertTrue(LARGE.equals(good.call("GET big0")));
            clients.get(9000).expect("PING -> +PONG");
            serves("their eviction");
        }
    }

    private void refused(String input, String reason) throws IOException {
        RawClient client = connect();
        client.write(input);
        assertTrue(client.reply().contains(reason));
        assertThrows(EOFException.class, client::reply);
        serves(reason);
    }

    /** Each first lowers the server's estimate of its replies, and then asks for a gigabyte. */
    private void slowReaders(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            connect().pipeline(Collections.nCopies(10, "GET none"));
        }
        for (RawClient slow : clients.subList(clients.size() - count, clients.size())) {
            slow.send(IntStream.range(0, 1000)
                    .mapToObj(key -> "GET big" + key % 64)
                    .toList());
        }
        Nodes.await(
                "replies wait",
                () -> count == 1 ? good.metric("buffer_bytes") > 2_000_000 : good.metric("connections_evicted") > 0);
        serves(count + " slow readers");
    }

    private void serves(String after) throws IOException {
        long start = System.nanoTime();
        good.expect("SET small 1 -> +OK", "GET small -> 1");
        long bytes = good.metric("buffer_bytes");
        System.out.println("After " + after + ": served in " + (System.nanoTime() - start) / 1_000_000 + " ms, " + bytes
                + " bytes of buffers, " + good.metric("connections") + " connections");
        assertTrue(bytes <= 32 << 20);
    }

    private RawClient connect() throws IOException {
        clients.add(new RawClient(port));
        return clients.get(clients.size() - 1);
    }
}
