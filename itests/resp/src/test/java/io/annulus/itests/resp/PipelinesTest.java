package io.annulus.itests.resp;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.DrainStatus;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.rig.process.Await;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PipelinesTest extends OnOneNode {
    private static final Map<String, String> UNORDERED = Map.of("ordered.pipelines", "false");

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void delayedCallsKeepTheOrderOfEachKey(String isOrdered) throws IOException {
        long seed = Long.getLong("annulus.seed", System.nanoTime());
        Random random = new Random(seed);
        List<String> forms = List.of(
                "SET K N",
                "SET K N",
                "GET K",
                "MGET K K K",
                "DEL K K",
                "INCR K",
                "EXISTS K K",
                "GETDEL K",
                "SETNX K N");
        List<String> commands = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            String form = i % 60 == 59
                    ? "SELECT " + i / 60 % 3
                    : forms.get(random.nextInt(forms.size())).replace(" N", " " + i);
            commands.add(Pattern.compile("K").matcher(form).replaceAll(key -> "#" + random.nextInt(6)));
        }
        RawClient serial = connect(serve(Map.of()));
        List<String> expected = new ArrayList<>();
        for (String command : commands) {
            expected.add(serial.call(command.replace("#", "serial" + isOrdered)));
        }

        RawClient delayed = intercepted(
                Map.of("ordered.pipelines", isOrdered),
                (method, real) -> CompletableFuture.supplyAsync(real, Await.after(random.nextInt(4)))
                        .thenCompose(stage -> stage));

        assertEquals(
                expected,
                delayed.pipeline(commands.stream()
                        .map(command -> command.replace("#", isOrdered))
                        .toList()),
                "seed " + seed);
    }

    @Test
    void onlyAsManyCallsRunAsTheirLargestValuesFit() throws IOException {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        RawClient client = intercepted((method, real) -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            return real.get().whenCompleteAsync((result, failure) -> running.decrementAndGet(), Await.after(10));
        });
        client.call("SELECT 1");
        assertEquals(
                Collections.nCopies(200, ":0"),
                client.pipeline(IntStream.range(0, 200)
                        .mapToObj(i -> "EXISTS x" + i + " y" + i)
                        .toList()));
        assertTrue(most.get() <= 16, most + " calls ran at once");
    }

    @Test
    void aWriteRunsAloneAndConsecutiveReadsTogether() throws IOException {
        List<Integer> runningAtStart = new CopyOnWriteArrayList<>();
        AtomicInteger running = new AtomicInteger();
        RawClient client = intercepted((method, real) -> {
            runningAtStart.add(running.getAndIncrement());
            return real.get().whenCompleteAsync((result, failure) -> running.decrementAndGet(), Await.after(200));
        });
        client.expect(
                "SET o1 1 -> +OK",
                "SET o2 2 -> +OK",
                "GET o3 -> $-1",
                "PING -> +PONG",
                "GET o1 -> 1",
                "SET o4 4 -> +OK");
        assertEquals(List.of(0, 0, 0, 1, 0), runningAtStart);
    }

    @Test
    void withoutOrderALaterKeyRunsFirstButIsAnsweredSecond() throws IOException {
        CompletableFuture<Object> read = new CompletableFuture<>();
        intercepted(
                        UNORDERED,
                        (method, real) -> method.equals("put")
                                ? read.thenCompose(any -> real.get())
                                : real.get().whenComplete((result, failure) -> read.complete(result)))
                .expect("SET first 1 -> +OK", "GET second -> $-1");
    }

    @Test
    void anOrderedPipelineAppliesNothingBehindAFailedWrite() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        RawClient client = intercepted((method, real) -> calls.incrementAndGet() == 2
                ? failedFuture(new UnavailableException("down", Receipt.none(2)))
                : real.get());
        client.expect("SET before 1 -> +OK", "SET data 1 -> -TRYAGAIN down", "SET flag 1 -> -TRYAGAIN An earlier");
        client.expect("MGET before data flag -> [1, $-1, $-1]");
    }

    @Test
    void aClientMaySendMoreThanTheSocketsHoldBeforeItReads() throws IOException {
        RawClient client = connect(serve(Map.of("max.buffer.bytes", "96MiB")));
        String value = "v".repeat(10_000);
        client.socket.setSendBufferSize(64 << 10);
        client.send(Collections.nCopies(3500, "ECHO " + value));
        client.socket.shutdownOutput();
        for (int i = 0; i < 3500; i++) {
            assertTrue(value.equals(client.reply()), "reply " + i);
        }
    }

    @Test
    void anIncrementWithAnUnknownOutcomeIsNotRepeated() throws IOException {
        intercepted((method, real) -> method.equals("update")
                        ? real.get()
                                .thenCompose(
                                        applied -> failedFuture(new OutcomeUnknownException("lost", Receipt.none(2))))
                        : real.get())
                .expect("INCR once -> -UNKNOWN lost");
        connect(server.port()).expect("GET once -> 1");
    }

    @Test
    void overloadDelaysACommand() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        intercepted((method, real) -> calls.incrementAndGet() % 3 == 0
                        ? real.get()
                        : failedFuture(new OverloadedException("full", Receipt.none(2), 1)))
                .expect("INCR delayed -> :1", "GET delayed -> 1");
    }

    @Test
    void aPartialDeleteIsNotReportedAsNotApplied() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        intercepted(
                        UNORDERED,
                        (method, real) -> calls.incrementAndGet() <= 2
                                ? real.get()
                                : failedFuture(new UnavailableException("down", Receipt.none(2))))
                .expect("SET d1 1 -> +OK", "DEL d1 d2 -> -UNKNOWN Some", "DEL d1 d2 -> -TRYAGAIN down");
    }

    @Test
    void incrementsThroughTwoServersEachGetTheirOwnNumber() throws IOException {
        List<RawClient> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(connect(i % 4 == 0 ? serve(Map.of()) : server.port()));
        }
        for (RawClient client : clients) {
            client.send(Collections.nCopies(10, "INCR shared"));
        }
        Set<String> replies = new HashSet<>();
        for (int i = 0; i < 80; i++) {
            replies.add(clients.get(i % 8).reply());
        }
        assertEquals(IntStream.rangeClosed(1, 80).mapToObj(i -> ":" + i).collect(Collectors.toSet()), replies);
    }

    @Test
    void repliesLargerThanTheBudgetArriveWholeAndDeleteOnce() throws IOException {
        RawClient client = connect(serve(Map.of("max.buffer.bytes", "16MiB")));
        String value = "v".repeat(1_000_000);
        client.pipeline(IntStream.range(0, 12)
                .mapToObj(i -> "SET big" + i + " " + value)
                .toList());
        client.expect("MGET" + " big0".repeat(13) + " -> -REFUSED The reply exceeds");
        client.pipeline(Collections.nCopies(20, "PING"));
        client.send(IntStream.range(0, 24)
                .mapToObj(i -> (i % 2 == 0 ? "GET big" : "GETDEL big") + i / 2)
                .toList());
        client.socket.shutdownOutput();
        for (int i = 0; i < 24; i++) {
            assertTrue(value.equals(client.reply()), "reply " + i);
            assertTrue(server.metrics().get("resp.buffer.bytes") < 5 << 20);
        }
    }

    @Test
    void aStalledClientMakesRoomForOthers() throws Exception {
        int port = serve(Map.of("max.buffer.bytes", "16MiB"));
        for (int i = 0; i < 3; i++) {
            connect(port).write("*2\r\n$4\r\nECHO\r\n$4000000\r\nv");
        }
        Await.until("the buffers are full", () -> server.metrics().get("resp.buffer.bytes") > 12_000_000);
        assertEquals(
                4_000_000, connect(port).call("ECHO " + "v".repeat(4_000_000)).length());
        assertTrue(server.problems().get(0).message().contains("max.buffer.bytes"));
    }

    @Test
    void aDrainAnswersRunningCommandsAndThenCloses() throws Exception {
        CompletableFuture<Object> written = new CompletableFuture<>();
        CompletableFuture<Object> released = new CompletableFuture<>();
        RawClient busy = intercepted(
                (method, real) -> real.get().thenAccept(written::complete).thenCompose(any -> released));
        RawClient idle = connect(server.port());
        idle.call("PING");
        busy.send(List.of("SET drained 1"));
        written.get(30, TimeUnit.SECONDS);
        node.annulus().drain(5000).toCompletableFuture().join();
        try {
            assertThrows(EOFException.class, idle::reply);
            assertTrue(connect(server.port()).reply().startsWith("-TRYAGAIN This node is draining"));
            released.complete(written.join());
            assertEquals("+OK", busy.reply());
            assertThrows(EOFException.class, busy::reply);
        } finally {
            node.annulus().undoDrain();
        }
        Await.until("the node serves", () -> node.annulus().drainStatus().phase() == DrainStatus.Phase.NONE);
        connect(server.port()).expect("PING -> +PONG");
    }
}
