package io.annulus.itests.resp;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionsTest extends OnOneNode {
    private static final Map<String, String> NON_ATOMIC = Map.of("allow.non.atomic.multi.key", "true");

    /** The port cannot tell one slow command from a pause of the JVM. */
    @Test
    void onlySeveralSlowCommandsMakeAFailureFinal() throws IOException {
        node.annulus()
                .createKeyspace("hasty", Map.of("mode", "linearizable", "timeoutMillis", "1"))
                .toCompletableFuture()
                .join();
        RawClient client = connect(serve(Map.of("databases", "hasty", "script.timeout.millis", "5000")));
        String slow = "EVAL for\ti=1,100000\tdo\tend\treturn(1) 0 -> +QUEUED";
        client.expect("MULTI -> +OK", slow, slow, "EXEC -> [:1, :1]");
        client.expect("MULTI -> +OK", slow, slow, slow, slow, "EXEC -> -REFUSED The commands of one key");
    }

    @Test
    void anIncrementATransactionAndAScriptAreOneUpdateEach() throws IOException {
        Queue<String> calls = new ConcurrentLinkedQueue<>();
        intercepted((method, real) -> {
                    calls.add(method);
                    return real.get();
                })
                .expect(
                        "INCR one -> :1",
                        "MULTI -> +OK",
                        "INCR one -> +QUEUED",
                        "EXPIRE one 100 NX -> +QUEUED",
                        "INCRBY one x -> +QUEUED",
                        "PTTL one -> +QUEUED",
                        "EXEC -> [:2, :1, -ERR value is not an integer or out of range, :100000]",
                        "EVAL return(redis.call('incr',KEYS[1])) 1 one -> :3");
        assertEquals(List.of("update", "update", "update"), List.copyOf(calls));
    }

    @Test
    void aRefusedTransactionAppliesNothingAndLeavesTheConnectionUsable() throws IOException {
        connect(serve(Map.of()))
                .expect(
                        "MULTI -> +OK",
                        "SET t 1 -> +QUEUED",
                        "SET u 1 -> -REFUSED MULTI is not supported: it has several keys",
                        "EXEC -> -EXECABORT",
                        "MULTI -> +OK",
                        "SET t 1 -> +QUEUED",
                        "SELECT 1 -> -REFUSED SELECT is not supported",
                        "EXEC -> -EXECABORT",
                        "WATCH t u -> -REFUSED",
                        "MULTI -> +OK",
                        "SET t 1 -> +QUEUED",
                        "EXEC -> -EXECABORT",
                        "MULTI -> +OK",
                        "SET t 1 -> +QUEUED",
                        "APPEND t " + "v".repeat(1 << 20) + " -> +QUEUED",
                        "EXEC -> -REFUSED The value",
                        "MSET t 1 u 1 -> -REFUSED MSET",
                        "MGET t u -> [$-1, $-1]",
                        "EXEC -> -ERR EXEC without");
        assertEquals(1, server.metrics().get("resp.refused.MULTI"));
    }

    @Test
    void aClientThatAwaitsEachReplyGetsTheRefusalAsEveryResult() throws IOException {
        RawClient client = connect(serve(Map.of()));
        client.expect("MULTI -> +OK");
        client.expect("SET x 1 -> +QUEUED");
        client.expect("SET y 1 -> +QUEUED");
        assertTrue(client.call("EXEC").matches("\\[-REFUSED MULTI .*, -REFUSED MULTI .*"));
        client.expect("EXISTS x y -> :0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1;INCR late", "SELECT 0;EVAL redis.call('get','other') 1 late"})
    void aRefusalDuringExecIsEveryResultToo(String databaseAndCommand) throws IOException {
        String[] commands = databaseAndCommand.split(";");
        RawClient client = connect(serve(Map.of()));
        client.expect(commands[0] + " -> +OK");
        client.expect("MULTI -> +OK");
        client.expect("SET late 1 -> +QUEUED");
        client.expect(commands[1] + " -> +QUEUED");

        assertTrue(client.call("EXEC").matches("\\[-REFUSED .*, -REFUSED .*"));
        client.expect("EXISTS late -> :0");
        assertEquals(1, server.metrics().get("resp.refused.EXEC"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET w 1;SET w 1", "SET w 1;EXPIRE w 100", "SET w 1;DEL w", "DEL w;SET w 1;DEL w"})
    void anyWriteOfAWatchedKeyAborts(String beforeAndAfter) throws IOException {
        List<String> commands = List.of(beforeAndAfter.split(";"));
        RawClient client = connect(serve(NON_ATOMIC));
        client.pipeline(List.of(commands.get(0), "WATCH w"));
        connect(serve(Map.of())).pipeline(commands.subList(1, commands.size()));
        client.expect(
                "MULTI -> +OK",
                "SET beside 1 -> +QUEUED",
                "SET w 2 -> +QUEUED",
                "EXEC -> *-1",
                "GET beside -> $-1",
                "WATCH w -> +OK",
                "MULTI -> +OK",
                "SET w 3 -> +QUEUED",
                "EXEC -> [+OK]");
    }

    @Test
    void aFailedWatchAbortsOneTransactionAndFreesItsKey() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        RawClient client = intercepted((method, real) -> calls.incrementAndGet() == 1
                ? failedFuture(new UnavailableException("down", Receipt.none(2)))
                : real.get());
        client.expect("WATCH lost -> -TRYAGAIN");
        client.expect(
                "WATCH next -> +OK", "MULTI -> +OK", "EXEC -> *-1", "WATCH next -> +OK", "MULTI -> +OK", "EXEC -> []");
    }

    @Test
    void aSettingAllowsSeveralKeys() throws IOException {
        connect(serve(NON_ATOMIC))
                .expect(
                        "MULTI -> +OK",
                        "MSET a 1 b 2 -> +QUEUED",
                        "INCR a -> +QUEUED",
                        "MGET b a -> +QUEUED",
                        "EXEC -> [+OK, :2, [2, 2]]",
                        "SELECT 1 -> +OK",
                        "MSET a 1 b 2 a 3 -> +OK",
                        "MULTI -> +OK",
                        "DEL a -> +QUEUED",
                        "INCR b -> +QUEUED",
                        "EXEC -> -REFUSED This EXEC",
                        "MGET a b -> [3, 2]");
    }

    @Test
    void aTransactionHasALimit() throws IOException {
        RawClient client = connect(serve(Map.of()));
        client.expect("MULTI -> +OK", "PING -> +QUEUED");
        assertTrue(client.pipeline(Collections.nCopies(13, "SET large " + "v".repeat(1_000_000)))
                .get(12)
                .contains("exceeds"));
        client.expect("EXEC -> -EXECABORT");
    }
}
