package io.annulus.itests.resp;

import io.annulus.rig.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisException;

/** Jedis with some local ports as its Sentinels. Its master name is not the default of {@code sentinel.name}. */
final class SentinelJedis implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private final RedisSentinelClient client;
    private final int sentinels;

    SentinelJedis(List<Integer> ports) {
        sentinels = ports.size();
        client = RedisSentinelClient.builder()
                .masterName("shop")
                .sentinels(ports.stream()
                        .map(port -> new HostAndPort("127.0.0.1", port))
                        .collect(Collectors.toSet()))
                .build();
    }

    /** The master's port, once Jedis has subscribed to all Sentinels. Until then, each of their answers moves it. */
    int awaitMaster() throws InterruptedException {
        Await.until("Jedis listens to all Sentinels", LIMIT, () -> listeners() == sentinels && writes());
        return client.getCurrentMaster().getPort();
    }

    /** Jedis has no other sign of its subscriptions. */
    private static long listeners() {
        return Thread.getAllStackTraces().values().stream()
                .map(List::of)
                .filter(frames ->
                        frames.stream().anyMatch(frame -> frame.getClassName().endsWith(".JedisPubSubBase")))
                .count();
    }

    void awaitWriteAvoiding(int port) throws InterruptedException {
        Await.until(
                "Jedis writes through another node",
                LIMIT,
                () -> client.getCurrentMaster().getPort() != port && writes());
    }

    private boolean writes() {
        try {
            return client.set("key", "value").equals("OK");
        } catch (JedisException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
