package io.annulus.itests.resp;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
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
                "SET c 1 NX -> -REFUSED This SET reads and writes",
                "INCR c -> -REFUSED This INCR reads and writes",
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
                "SET exact 1 KEEPTTL -> -REFUSED This SET");
    }

    @Test
    void racingSetsLeaveOneValue() throws IOException {
        RawClient other = connect(server.port());
        client.expect("SELECT 1 -> +OK");
        other.expect("SELECT 1 -> +OK");
        for (int round = 0; round < 50; round++) {
            client.send(List.of("SET raced one"));
            other.send(List.of("SET raced other"));
            assertEquals(List.of("+OK", "+OK"), List.of(client.reply(), other.reply()));

            String value = client.call("GET raced");
            assertTrue(List.of("one", "other").contains(value), value);
            assertEquals(value, other.call("GET raced"));
        }
    }

    @Test
    void siblingsAreAnErrorOrCounted() throws IOException {
        Stream.of("old", "new")
                .forEach(value -> node.keyspace("default")
                        .put(bytes("s"), bytes(value), WriteOptions.replacing(Context.NONE))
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
                "SET r 2 -> -REFUSED",
                "GET r -> 1",
                "ANNULUS.RECEIPT -> [guarantee, ATOMIC",
                "ANNULUS.CONSISTENCY 0 1 -> -ERR '0'");
    }

    @Test
    void anExpiryChangesOnlyIfItsConditionHolds() throws IOException {
        client.expect(
                "APPEND e a -> :1",
                "EXPIRE e 100 XX -> :0",
                "EXPIRE e 100 GT -> :0",
                "EXPIREAT e 5000000000 NX -> :1",
                "EXPIRE e 100 NX -> :0",
                "EXPIREAT e 6000000000 LT -> :0",
                "EXPIREAT e 6000000000 XX GT -> :1",
                "APPEND e b -> :2",
                "EXPIRETIME e -> :6000000000",
                "GETEX e PXAT 5000000000001 -> ab",
                "PEXPIRETIME e -> :5000000000001",
                "GETEX e PERSIST -> ab",
                "TTL e -> :-1",
                "EXPIRE e 1 NX GT -> -ERR NX and",
                "GETEX e EXAT 1 -> ab",
                "EXISTS e -> :0");
    }

    @Test
    void whatNoRetryMendsIsRefused() throws IOException {
        client.expect(
                "SET a " + "v".repeat(2 << 20) + " -> -REFUSED The value",
                "GET " + "k".repeat(1025) + " -> -REFUSED The key",
                "SELECT 5 -> -REFUSED DB index",
                "CLIENT TRACKING on -> -REFUSED");
    }

    @Test
    void aKeyspacesGreatestTtlBindsUpdates() throws IOException {
        ofNewKeyspace("brief", Map.of("mode", "linearizable", "maxTtlMillis", "600000"))
                .expect(
                        "MULTI -> +OK",
                        "INCR n -> +QUEUED",
                        "TTL n -> +QUEUED",
                        "EXEC -> [:1, :600]",
                        "EXPIRE n 9000 -> -REFUSED",
                        "EXPIRE n 500 -> :1",
                        "INCR n -> :2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"linearizable", "causal"})
    void aDatabaseIsCountedAndFlushed(String mode) throws IOException {
        RawClient own = ofNewKeyspace(mode, Map.of("mode", mode));
        own.expect(
                "FLUSHDB -> +OK",
                "SET a 1 -> +OK",
                "SET b 1 EX 900 -> +OK",
                "SET c 1 -> +OK",
                "DEL c -> :1",
                "MGET a b c -> [1, 1, $-1]",
                "DBSIZE -> :2");
        assertTrue(own.call("INFO keyspace").startsWith("# Keyspace\r\ndb0:keys=2,expires=1,avg_ttl="));
        assertTrue(own.call("INFO stats").contains("keyspace_hits:2\r\nkeyspace_misses:1\r\n"));
        own.expect("FLUSHDB ASYNC -> +OK", "DBSIZE -> :0", "GET a -> $-1");
    }

    @Test
    void aSentinelNamesItsOwnNodeIfThatServes() throws IOException {
        String ask = "SENTINEL get-master-addr-by-name mymaster -> ";
        client.expect(
                ask + "[127.0.0.1, " + server.port() + "]",
                "SENTINEL masters -> [[name, mymaster",
                "SUBSCRIBE +switch-master -> [subscribe, +switch-master, :1]",
                "PING -> [pong, ]",
                "UNSUBSCRIBE -> [unsubscribe, +switch-master, :0]");
        connect(serve(Map.of("sentinel.address", "localhost:7"))).expect(ask + "[localhost, 7]");
        connect(serve(Map.of("databases", "none"))).expect("SENTINEL masters -> []", ask + "-TRYAGAIN");
    }

    @Test
    void otherCommandsAreRefusedByName() throws IOException {
        for (String name : List.of("FCALL", "RENAME", "HSET", "LPUSH", "SADD", "ZADD", "SUBSCRIBE")) {
            client.expect(name + " a -> -REFUSED " + name + " is not supported: ");
            assertEquals(1, server.metrics().get("resp.refused." + name));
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
        assertTrue(client.call("INFO keyspace").contains("estimated_db2:1"));
        client.expect("DEL " + String.join(" ", keys) + " -> :1500", "KEYS scan* -> []");
    }

    @Test
    void aMissingKeyspaceIsAProblemUntilItIsCreated() throws IOException {
        RawClient early = connect(serve(Map.of("databases", "later")));
        early.expect("GET a -> -TRYAGAIN");
        assertEquals("resp", server.problems().get(0).kind());
        node.annulus().createKeyspace("later", Map.of()).toCompletableFuture().join();
        early.expect("GET a -> $-1");
        assertEquals(List.of(), server.problems());
    }

    private RawClient ofNewKeyspace(String name, Map<String, String> settings) throws IOException {
        node.annulus().createKeyspace(name, settings).toCompletableFuture().join();
        return connect(serve(Map.of("databases", name)));
    }

    private double number(String command) throws IOException {
        return Long.parseLong(client.call(command).substring(1));
    }
}
