package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;

/** Three whole simulated nodes, numbered from 0, with JCache providers. */
final class CacheRing {
    private static final String KEYSPACE = "jcache";

    final SimulatedWorld world;
    final VirtualHost host;
    int conditionalWrites;

    private final List<SimulatedAnnulus> nodes;
    private final Map<Integer, List<CompletableFuture<?>>> callsOfIncarnation = new HashMap<>();
    private int level;

    CacheRing(long seed) {
        this(seed, FeatureLevel.highest());
    }

    CacheRing(long seed, int firstLevel) {
        level = firstLevel;
        world = new SimulatedWorld(seed);
        host = new VirtualHost(world);
        Seams seams = new Seams() {
            @Override
            public int featureLevel(SimulatedNode node, int real) {
                return level;
            }
        };
        nodes = world.addNodes(3).stream()
                .map(node -> new SimulatedAnnulus(node, List.of(KeyspaceSettings.ofLinearizable(KEYSPACE, 3)), seams))
                .toList();
        awaitAllUp();
    }

    boolean serves(int node) {
        return nodes.get(node).serves() && nodes.get(node).keyspace(KEYSPACE).isPresent();
    }

    SimulatedNode node(int node) {
        return nodes.get(node).node();
    }

    /** The cache {@code rows} on the node's present incarnation. */
    <K, V> Cache<K, V> cache(int node, MutableConfiguration<K, V> configuration) {
        return manager(node, null).createCache("rows", configuration);
    }

    Cache<Object, Object> cache(int node) {
        return cache(node, new MutableConfiguration<>());
    }

    CacheManager manager(int node, ClassLoader loader) {
        Properties properties = new Properties();
        properties.setProperty(AnnulusCachingProvider.ALLOW, "io.annulus.jcache.*;app.*");
        return new AnnulusCachingProvider(keyspace(node), host).getCacheManager(null, loader, properties);
    }

    /** It fails all calls once the node was killed. */
    Keyspace keyspace(int node) {
        Keyspace real = nodes.get(node).keyspace(KEYSPACE).orElseThrow();
        List<CompletableFuture<?>> calls = callsOfIncarnation.computeIfAbsent(node, any -> new ArrayList<>());
        return (Keyspace) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Keyspace.class}, (proxy, method, arguments) -> {
                    if (method.getReturnType() != CompletionStage.class) {
                        return method.invoke(real, arguments);
                    }
                    if (callsOfIncarnation.get(node) != calls) {
                        return CompletableFuture.failedFuture(killed());
                    }
                    conditionalWrites += method.getName().equals("compareAndSet") ? 1 : 0;
                    CompletableFuture<?> call = method.getName().equals("confirmedTime")
                            ? host.joinable(real.confirmedTime().thenApply(host::withSkips))
                            : host.joinable((CompletionStage<?>) method.invoke(real, arguments));
                    calls.removeIf(CompletableFuture::isDone);
                    calls.add(call);
                    return call;
                });
    }

    void kill(int node) {
        node(node).crash();
        Optional.ofNullable(callsOfIncarnation.remove(node))
                .ifPresent(calls -> calls.forEach(call -> call.completeExceptionally(killed())));
    }

    /** Restarts the nodes as the present version, but leaves the ring's level. */
    void installUpgrade() {
        level = FeatureLevel.highest();
        for (int node = 0; node < nodes.size(); node++) {
            kill(node);
            node(node).restart();
            awaitAllUp();
        }
    }

    void commitUpgrade() {
        host.joinable(nodes.get(0).topology().orElseThrow().commitUpgrade()).join();
        host.pass(2_000);
    }

    void awaitAllUp() {
        for (int tries = 0; !IntStream.range(0, nodes.size()).allMatch(this::seesAll); tries++) {
            assertTrue(tries < 1_000, "the nodes do not find each other");
            host.pass(100);
        }
    }

    private boolean seesAll(int node) {
        return serves(node)
                && !nodes.get(node).isCheckingDirectory()
                && nodes.get(node).annulus().orElseThrow().status().membersUp() == nodes.size();
    }

    private static StoreClosedException killed() {
        return new StoreClosedException("The node was killed.", Receipt.none(0));
    }
}
