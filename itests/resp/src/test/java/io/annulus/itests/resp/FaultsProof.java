package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.resp.CounterHistory.Event;
import io.annulus.itests.resp.CounterHistory.Kind;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.Relay;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** Jedis clients of three nodes share a few keys, while each node in turn is isolated, made deaf and killed. */
class FaultsProof {
    private static final int NODES = 3;
    private static final int CLIENTS = 12;

    private final Map<String, Queue<Event>> histories = new ConcurrentHashMap<>();
    private final AtomicIntegerArray successes = new AtomicIntegerArray(NODES);
    private final AtomicIntegerArray failures = new AtomicIntegerArray(NODES);
    private final ScriptLoad scripts = new ScriptLoad();
    private final AtomicLong calls = new AtomicLong();
    private final CountDownLatch ended = new CountDownLatch(1);

    @Test
    void historiesAreLinearizable() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Relay network = new Relay();
                LocalCluster nodes = RedisNode.cluster(NODES, "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                        .through(network::portFor)
                        .spawn()) {
            List<Future<Void>> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(i -> threads.submit(
                            () -> work(i % NODES, nodes.node(i % NODES).port())))
                    .toList();
            awaitAllServing();
            for (int round = 0; round < Integer.getInteger("annulus.rounds", NODES); round++) {
                strike(nodes, network, round % NODES);
            }
            ended.countDown();
            for (Future<Void> client : clients) {
                client.get();
            }
            check(nodes.node(0).port());
        } finally {
            threads.shutdownNow();
        }
    }

    private void strike(LocalCluster nodes, Relay network, int node) throws Exception {
        network.isolate(nodes.node(node).process().pid());
        awaitOutage(node);
        network.heal();
        awaitAllServing();
        network.deafen(nodes.node(node).port());
        awaitOutage(node);
        network.heal();
        awaitAllServing();
        nodes.node(node).kill();
        awaitOutage(node);
        nodes.spawn();
        awaitAllServing();
    }

    private void awaitOutage(int node) throws Exception {
        awaitMore(failures, node, 8);
        awaitMore(successes, (node + 1) % NODES, 50);
    }

    private void awaitAllServing() throws Exception {
        for (int node = 0; node < NODES; node++) {
            awaitMore(successes, node, 50);
        }
    }

    private static void awaitMore(AtomicIntegerArray counts, int node, int more) throws Exception {
        int goal = counts.get(node) + more;
        Await.until("node " + node + " has " + more + " more results", () -> counts.get(node) >= goal);
    }

    private Void work(int node, int port) throws InterruptedException {
        Random random = new Random();
        JedisClientConfig patient =
                DefaultJedisClientConfig.builder().timeoutMillis(30_000).build();
        try (ConnectionPool pool = new ConnectionPool(new HostAndPort("127.0.0.1", port), patient)) {
            while (!ended.await(random.nextInt(40), TimeUnit.MILLISECONDS)) {
                boolean isAnswered;
                try (Jedis jedis = new Jedis(pool.getResource())) {
                    isAnswered = random.nextBoolean()
                            ? scripts.call(jedis)
                            : call(
                                    jedis,
                                    "key" + (calls.get() / 100 + random.nextInt(3)),
                                    List.of(Kind.READ, Kind.SET, Kind.INCR, Kind.INCR)
                                            .get(random.nextInt(4)));
                } catch (JedisConnectionException notConnected) {
                    isAnswered = false;
                }
                (isAnswered ? successes : failures).incrementAndGet(node);
            }
        }
        return null;
    }

    private boolean call(Jedis jedis, String key, Kind asked) {
        long value = calls.incrementAndGet() * CounterHistory.BASE;
        Kind kind = asked;
        long start = System.nanoTime();
        try {
            switch (asked) {
                case SET ->
                    kind = jedis.set(
                                            key,
                                            Long.toString(value),
                                            SetParams.setParams().nx())
                                    == null
                            ? Kind.SET_REFUSED
                            : Kind.SET;
                case INCR -> value = jedis.incr(key);
                default -> value = Long.parseLong(Objects.requireNonNullElse(jedis.get(key), "0"));
            }
        } catch (JedisDataException | JedisConnectionException e) {
            boolean isNotApplied = e.getMessage().startsWith("TRYAGAIN");
            assertTrue(
                    isNotApplied
                            || e instanceof JedisConnectionException
                            || e.getMessage().startsWith("UNKNOWN"),
                    e.getMessage());
            assertFalse(e.getMessage().contains("failed unexpectedly"));
            kind = isNotApplied || asked == Kind.READ ? Kind.NOT_APPLIED : Kind.valueOf(asked + "_UNKNOWN");
        }
        histories
                .computeIfAbsent(key, any -> new ConcurrentLinkedQueue<>())
                .add(new Event(kind, value, start, System.nanoTime()));
        return kind == asked || kind == Kind.SET_REFUSED;
    }

    private void check(int port) {
        try (Jedis jedis = new Jedis("127.0.0.1", port, 30_000)) {
            scripts.check(jedis);
            histories.forEach((key, events) -> {
                assertTrue(call(jedis, key, Kind.READ), "the last read of " + key);
                assertTrue(CounterHistory.isLinearizable(List.copyOf(events)), () -> key + ": " + events);
            });
        }
        System.out.println(histories.size() + " linearizable histories: "
                + histories.values().stream()
                        .flatMap(Queue::stream)
                        .collect(Collectors.groupingBy(Event::kind, TreeMap::new, Collectors.counting())));
    }
}
