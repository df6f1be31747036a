package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalCluster;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes with 256 MB, which exit if their heap is full, and clients that misbehave at the same time. */
class SmallHeapProof {
    private static final String LARGE = "v".repeat(1_000_000);

    private final List<RawClient> clients = new ArrayList<>();
    private LocalCluster nodes;
    private int port;
    private RawClient good;

    @AfterEach
    void close() throws IOException {
        nodes.close();
        for (RawClient client : clients) {
            client.close();
        }
    }

    @Test
    void theNodeKeepsServing() throws Exception {
        start(1);
        fill(0, 64);
        for (int i = 0; i < 10_000; i++) {
            connect().expect("PING -> +PONG");
        }
        try (Stream<Path> threads =
                Files.list(Path.of("/proc/" + nodes.node(0).process().pid() + "/task"))) {
            assertTrue(threads.count() < 100);
        }
        serves("10,000 idle connections");
        refused("*1\r\n$2147483648\r\n", "invalid bulk length");
        refused("*1\r\n".repeat(100_000), "expected '$'");
        slowReaders(1, 0, 64);
        slowReaders(200, 0, 64);
        for (RawClient idle : clients.subList(1, 5001)) {
            idle.write("*2\r\n$4\r\nECHO\r\n$4000000\r\nv");
        }
        serves("5,000 unfinished arguments of 4 MB");
        Await.until("stalled clients are gone", () -> good.metric("connections_evicted") > 4900);
        assertTrue(LARGE.equals(good.call("GET big0")));
        clients.get(9000).expect("PING -> +PONG");
        serves("their eviction");
    }

    /** Quorum reads wait for other nodes, and so keep their values longer. */
    @Test
    void aClusterSurvivesSlowReadersOfMoreDataThanItsHeap() throws Exception {
        start(3);
        for (int database = 1; database >= 0; database--) {
            fill(database, 300);
            slowReaders(200, database, 300);
            for (RawClient slow : clients.subList(1, clients.size())) {
                slow.close();
            }
            Await.until("the memory is returned", () -> good.metric("buffer_bytes") < 10_000);
        }
        for (int node = 1; node < 3; node++) {
            port = nodes.node(node).port();
            connect().expect("GET small -> 1");
        }
    }

    @Test
    void endlessAndGreedyScriptsLeaveTheNodeServing() throws Exception {
        start(1);
        for (String script : List.of(
                "while true do end",
                "s:find('.-.-.-b')",
                "s:rep(2000)",
                "while true do s = s .. s end",
                "s:gsub('.', s)",
                "for i = 1, 1e9 do t[i] = {i} end",
                "for i = 1, 1e9 do t[i + 0.5] = i end",
                "for i = 1, 999 do t[i] = s end table.concat(t)",
                "for i = 1, 50 do t = {t, t} end cjson.encode(t)",
                "local function f(...) return f(1, ...) end f()",
                "local function f() f() end f()",
                "for i = 1, 1e9 do redis.call('append', KEYS[1], 1) t[i] = redis.call('get', KEYS[1]) end")) {
            String whole =
                    "local s, t = ('a'):rep(1e6), {} redis.call('set', KEYS[1], s) while true do pcall(function() "
                            + script + " end) end";
            List<RawClient> senders = List.of(connect(), connect(), connect(), connect());
            for (RawClient sender : senders) {
                sender.send(List.of("EVAL " + whole.replace(' ', '\t') + " 1 script" + senders.indexOf(sender)));
            }
            serves(script);
            for (RawClient sender : senders) {
                String reply = sender.reply();
                assertTrue(reply.startsWith("-REFUSED The script"), script + ": " + reply);
            }
        }
        good.expect("EXISTS script0 script1 script2 script3 -> :0", "EVAL return(1) 0 -> :1");
        for (int i = 0; i < 100; i++) {
            connect().send(Collections.nCopies(10, "EVAL repeat\tuntil(false) 1 script" + i));
        }
        serves("100 clients with endless scripts");
    }

    private void start(int count) throws Exception {
        nodes = RedisNode.cluster(count, "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");
        nodes.spawn();
        port = nodes.node(0).port();
        good = connect();
    }

    private void fill(int database, int keys) throws IOException {
        good.call("SELECT " + database);
        for (int i = 0; i < keys; i++) {
            assertEquals("+OK", good.call("SET big" + i + " " + LARGE));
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
    private void slowReaders(int count, int database, int keys) throws Exception {
        long evicted = good.metric("connections_evicted");
        for (int i = 0; i < count; i++) {
            RawClient slow = connect();
            slow.call("SELECT " + database);
            slow.pipeline(Collections.nCopies(10, "GET none"));
        }
        for (RawClient slow : clients.subList(clients.size() - count, clients.size())) {
            slow.send(ThreadLocalRandom.current()
                    .ints(1000, 0, keys)
                    .mapToObj(key -> "GET big" + key)
                    .toList());
        }
        Await.until(
                "replies wait",
                () -> count == 1
                        ? good.metric("buffer_bytes") > 2_000_000
                        : good.metric("connections_evicted") > evicted);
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
