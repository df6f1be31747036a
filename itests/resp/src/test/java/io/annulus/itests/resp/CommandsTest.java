package io.annulus.itests.resp;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.rig.process.Await;
import java.io.EOFException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest extends OnOneNode {
    private RawClient client;

    @BeforeEach
    void connect() throws IOException {
        client = connect(serve(Map.of()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void plainCommandsShareKeysWithJavaInEveryMode(int database) throws IOException {
        Keyspace keys = node.keyspace(RedisNode.DATABASES.get(database));
        keys.put(bytes("java"), bytes("j"), WriteOptions.defaults().withTtlMillis(100_000))
                .toCompletableFuture()
                .join();
        client.expect(
                "SELECT " + database + " -> +OK",
                "SET a 1 -> +OK",
                "SET a 22 -> +OK",
                "MGET a java b -> [22, j, $-1]",
                "STRLEN a -> :2",
                "TYPE a -> +string",
                "TTL a -> :-1",
                "EXISTS a a b -> :2");
        assertEquals(85, number("TTL java"), 15);
        client.expect("DEL java java b -> :1", "TTL java -> :-2", "HELLO 3 -> [server, annulus", "GET java -> _");
        assertArrayEquals(
                bytes("22"),
                keys.get(bytes("a")).toCompletableFuture().join().value().orElseThrow());
    }

    @Test
    void conditionsApplyOnlyIfTheyHold() throws IOException {
        client.expect(
                "SET c 1 XX -> $-1",
                "SET c 2 NX -> +OK",
                "SETNX c 3 -> :0",
                "SET c 4 IFEQ 3 GET -> 2",
                "SET c 5 IFEQ 2 -> +OK",
                "DELIFEQ c 2 -> :0",
                "GETDEL c -> 5",
                "EXPIRE c 9 -> :0",
                "SELECT 1 -> +OK",
                "SET c 1 NX -> -ERR This SET reads and writes",
                "INCR c -> -ERR This INCR reads and writes",
                "EXISTS c -> :0");
    }

    @Test
    void incrementsKeepTheExpiry() throws Exception {
        client.expect(
                "INCR n -> :1",
                "EXPIRE n 100 -> :1",
                "INCRBY n 9223372036854775807 -> -ERR increment",
                "INCRBYFLOAT n 0.5 -> 1.5");
        assertEquals(85, number("TTL n"), 16);
        client.expect("PERSIST n -> :1", "PERSIST n -> :0", "TTL n -> :-1", "SET n 5 PX 300 -> +OK");
        Await.until("a busy counter expires", () -> number("INCR n") == 1);
    }

    @Test
    void anExpiryIsSetAndKeptToTheMillisecond() throws IOException {
        Instant end = Instant.parse("2100-01-01T00:00:00.007Z");
        client.expect(
                "SET exact 1 PXAT " + end.toEpochMilli() + " -> +OK",
                "INCR exact -> :2",
                "SET exact 5 KEEPTTL -> +OK",
                "SET exact 6 KEEPTTL GET -> 5",
                "INCRBYFLOAT exact 1 -> 7");
        assertEquals(
                Optional.of(end),
                node.keyspace(RedisNode.DATABASES.get(0))
                        .getTimed(bytes("exact"), ReadOptions.defaults())
                        .toCompletableFuture()
                        .join()
                        .expiry());
        client.expect(
                "SET exact 1 KEEPTTL EX 5 -> -ERR syntax",
                "SET exact 1 EXAT 0 -> -ERR invalid expire",
                "EXPIREAT exact 9223372036854775807 -> -ERR invalid expire",
                "EXPIREAT exact 4102444800 -> :1",
                "GET exact -> 7",
                "PEXPIREAT exact -1 -> :1",
                "EXPIREAT exact 4102444800 -> :0",
                "SELECT 1 -> +OK",
                "SET exact 1 KEEPTTL -> -ERR This SET");
    }

    @Test
    void siblingsAreAnErrorOrCounted() throws IOException {
        Stream.of("old", "new").forEach(value -> node.keyspace("default")
                .put(bytes("s"), bytes(value))
                .toCompletableFuture()
                .join());
        client.expect("SELECT 1 -> +OK", "GET s -> -SIBLINGS", "MGET s -> -SIBLINGS", "EXISTS s -> :1");
        connect(serve(Map.of("siblings", "newest"))).expect("SELECT 1 -> +OK", "GET s -> new");
        assertEquals(1, server.metrics().get("resp.siblings.resolved"));
    }

    @Test
    void theConnectionChoosesItsConsistency() throws IOException {
        client.expect(
                "ANNULUS.RECEIPT -> $-1",
                "SELECT 1 -> +OK",
                "SET r 1 -> +OK",
                "ANNULUS.RECEIPT -> [guarantee, OVERLAP",
                "ANNULUS.CONSISTENCY atomic 9 -> +OK",
                "SET r 2 -> -ERR",
                "GET r -> 1",
                "ANNULUS.RECEIPT -> [guarantee, ATOMIC",
                "ANNULUS.CONSISTENCY 0 1 -> -ERR '0'");
    }

    @Test
    void noPartOfARefusedTransactionIsApplied() throws IOException {
        client.expect(
                "MULTI -> -ERR MULTI is not supported",
                "SET t 1 -> -ERR SET was not applied",
                "EXEC -> -ERR EXEC",
                "GET t -> $-1");
    }

    @Test
    void otherCommandsAreRefusedByName() throws IOException {
        for (String name : List.of("EVAL", "MSET", "HSET", "LPUSH", "SADD", "ZADD", "SUBSCRIBE")) {
            client.expect(name + " a -> -ERR " + name + " is not supported: ");
        }
        client.expect(
                "X\r\n+OK -> -ERR unknown command 'X  +OK'",
                "GET -> -ERR wrong number",
                "COMMAND INFO get -> [[get, :2",
                "QUIT -> +OK");
        assertThrows(EOFException.class, client::reply);
    }

    @Test
    void aScanReturnsEachKeyOnce() throws IOException {
        List<String> keys =
                IntStream.range(1000, 2500).mapToObj(i -> "scan" + i).toList();
        client.call("SELECT 2");
        client.pipeline(keys.stream()
                .map(key -> "SET " + key + " " + "v".repeat(key.endsWith("00") ? 1 << 20 : 1))
                .toList());
        assertEquals(keys, client.scan("scan*"));
        client.expect("DEL " + String.join(" ", keys) + " -> :1500", "KEYS scan* -> []");
    }

    @Test
    void aMissingKeyspaceIsAProblemUntilItIsCreated() throws IOException {
        RawClient early = connect(serve(Map.of("databases", "later")));
        early.expect("GET a -> -NOTAPPLIED");
        assertEquals("resp", server.problems().get(0).kind());
        node.annulus().createKeyspace("later", Map.of()).toCompletableFuture().join();
        early.expect("GET a -> $-1");
        assertEquals(List.of(), server.problems());
    }

    private double number(String command) throws IOException {
        return Long.parseLong(client.call(command).substring(1));
    }
}
