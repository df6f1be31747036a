package io.annulus.benchmarks.interfaces;

import static io.annulus.benchmarks.interfaces.Checks.require;

import io.annulus.embedded.AnnulusNode;
import io.annulus.resp.RespServer;
import io.annulus.rig.process.Ports;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/** The rows of the Redis port on loopback. Each caller has its own Jedis connection, and does not pipeline. Close it before the node. */
final class RedisRows implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 30_000;

    private final RespServer server;
    private final List<Jedis> connections;

    RedisRows(AnnulusNode node, int callers) {
        server = RespServer.start(
                node.annulus(), Map.of("host", Ports.HOST, "port", String.valueOf(Ports.free()), "databases", "redis"));
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .serverDefaultProtocol()
                .timeoutMillis(TIMEOUT_MILLIS)
                .build();
        connections = Stream.generate(() -> new Jedis(Ports.HOST, server.port(), config))
                .limit(callers)
                .toList();
    }

    List<Row> against(PlainCalls plain) {
        long[] counts = new long[connections.size()];
        Consumer<Caller> fill = caller -> caller.entries().forEach(entry -> set(caller, entry));
        Consumer<Caller> get = caller -> {
            Entry entry = caller.next();
            entry.expect(connectionOf(caller).get(entry.keyBytes()));
        };
        Consumer<Caller> increment = caller -> {
            String key = caller.small().key();
            require(connectionOf(caller).incr(key) == ++counts[caller.number()], key);
        };
        return List.of(
                Call.of("Redis GET", fill, get).against(plain.get()),
                Call.of("Redis SET", fill, caller -> set(caller, caller.next())).against(plain.put()),
                Call.of("Redis INCR", Call.NO_FILL, increment)
                        .against(plain.smallUpdate())
                        .withoutValue());
    }

    private void set(Caller caller, Entry entry) {
        require("OK".equals(connectionOf(caller).set(entry.keyBytes(), entry.valueBytes())), entry.key());
    }

    private Jedis connectionOf(Caller caller) {
        return connections.get(caller.number());
    }

    @Override
    public void close() {
        try (server) {
            connections.forEach(Jedis::close);
        }
    }
}
