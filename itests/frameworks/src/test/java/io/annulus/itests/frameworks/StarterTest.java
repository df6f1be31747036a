package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.lock.FencedLock;
import io.annulus.api.lock.Leadership;
import io.annulus.api.lock.LockLostException;
import io.annulus.api.lock.Locks;
import io.annulus.api.map.TypedMap;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.Ports;
import io.annulus.spring.AnnulusAutoConfiguration;
import io.annulus.spring.Keyspaces;
import io.annulus.testkit.TestCluster;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.cache.CacheException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(150)
@Tag("slow")
class StarterTest {
    record Price(String item, Instant since) implements Serializable {}

    @EnableAutoConfiguration
    @EnableCaching
    static class Shop {
        @Cacheable("prices")
        public Price price(String item) {
            return new Price(item, Instant.now());
        }
    }

    /** Has no dependency on the node that Spring could see. */
    record LastCustomer(Shop shop, AtomicReference<Price> paid) implements DisposableBean {
        @Override
        public void destroy() {
            paid.set(shop.price("tea"));
        }
    }

    record Wired(
            Keyspace cartsKeyspace,
            TypedMap<Long, Price> anyName,
            LockRegistry<FencedLock> locks,
            Leadership leadership) {}

    static class Simulated {
        @Bean
        TestCluster cluster(AnnulusConfig config) {
            return TestCluster.start(3, config.keyspaces(), 1);
        }

        @Bean
        Keyspaces keyspaces(TestCluster cluster) {
            return cluster::keyspace;
        }
    }

    @Test
    void anApplicationThatLostItsPropertiesDoesNotStartEmpty(@TempDir Path data) {
        new SpringApplicationBuilder(Shop.class)
                .run("--annulus.node.data-directory=" + data, "--annulus.node.port=" + Ports.free())
                .close();

        RuntimeException refusal = assertThrows(
                RuntimeException.class,
                () -> new SpringApplicationBuilder(Shop.class)
                        .run("--annulus.node.port=" + Ports.free())
                        .close());

        String message = NestedExceptionUtils.getMostSpecificCause(refusal).getMessage();
        assertTrue(message.contains("To start without that data on purpose"), message);
    }

    @Test
    void realNodeServesAndOutlastsTheBeans(@TempDir Path data) throws Exception {
        AtomicReference<Price> paid = new AtomicReference<>();
        Price price;
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class, LastCustomer.class)
                .bannerMode(Banner.Mode.OFF)
                .initializers(starting -> starting.getBeanFactory().registerSingleton("paid", paid))
                .run("--annulus.node.data-directory=" + data, "--annulus.node.port=" + Ports.free())) {
            price = context.getBean(Shop.class).price("tea");
            context.getBean("defaultKeyspace", Keyspace.class)
                    .put(new byte[1], new byte[1])
                    .toCompletableFuture()
                    .get();
            MeterRegistry meters = context.getBean(MeterRegistry.class);
            assertEquals(1, meters.get("annulus.members.up").gauge().value());
            Await.until(
                    "the put is counted",
                    () -> meters.get("annulus.operation")
                                    .tags("keyspace", "default", "operation", "put")
                                    .functionTimer()
                                    .count()
                            == 1);
            HealthIndicator health = context.getBean("annulusHealthIndicator", HealthIndicator.class);
            assertEquals(Status.UP, health.health().getStatus());
            ApplicationAvailability probes = context.getBean(ApplicationAvailability.class);
            assertEquals(ReadinessState.ACCEPTING_TRAFFIC, probes.getReadinessState());
            threadsTakeTurns(context.getBean(Locks.class).get("a"));

            Annulus annulus = context.getBean(AnnulusNode.class).annulus();
            drainWaitsForTheHolder(annulus, context.getBean(Locks.class).get("a"));
            assertEquals(Status.DOWN, health.health().getStatus());
            assertEquals(ReadinessState.REFUSING_TRAFFIC, probes.getReadinessState());
            assertEquals(LivenessState.CORRECT, probes.getLivenessState());
            annulus.undoDrain();
            Await.until("the node serves", () -> annulus.status().serving());
        }
        assertEquals(price, paid.get());
    }

    private static void threadsTakeTurns(FencedLock lock) {
        List<Long> tokens = new ArrayList<>();
        Runnable turn = () -> {
            lock.lock();
            tokens.add(lock.token());
            lock.unlock();
        };
        Stream.generate(() -> CompletableFuture.runAsync(turn, task -> new Thread(task).start()))
                .limit(20)
                .toList()
                .forEach(CompletableFuture::join);
        assertEquals(20, tokens.size());
        assertEquals(List.copyOf(new TreeSet<>(tokens)), tokens);
    }

    private static void drainWaitsForTheHolder(Annulus annulus, FencedLock lock) throws Exception {
        lock.lock();
        CompletableFuture<?> drained = annulus.drain(120_000).toCompletableFuture();
        Await.until("the holder is notified", () -> !lock.isHeldByCurrentThread());
        assertThrows(TimeoutException.class, () -> drained.get(1, TimeUnit.SECONDS));
        assertThrows(LockLostException.class, lock::unlock);
        drained.get();
    }

    @Test
    void testKitReplacesTheNode() throws Exception {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(
                        Shop.class, Simulated.class, Wired.class)
                .bannerMode(Banner.Mode.OFF)
                .run(
                        "--annulus.keyspace.carts.mode=last-write-wins",
                        "--annulus.spring.cache-ttls.prices=20s",
                        "--annulus.spring.maps.names.key-type=long",
                        "--annulus.spring.maps.offers.key-type=long",
                        "--annulus.spring.maps.offers.value-type=" + Price.class.getName())) {
            assertEquals(Map.of(), context.getBeansOfType(AnnulusNode.class));
            Wired wired = context.getBean(Wired.class);
            assertEquals("carts", wired.cartsKeyspace().settings().name());
            Price price = context.getBean(Shop.class).price("tea");
            wired.anyName().put(1L, price);
            assertEquals(Optional.of(price), wired.anyName().get(1L));

            Cache prices = context.getBean(CacheManager.class).getCache("prices");
            assertEquals(price, prices.get("tea", Price.class));
            assertThrows(CacheException.class, () -> prices.put("foreign", new File("x")));
            context.getBean(TestCluster.class).advance(Duration.ofSeconds(90));
            assertNull(prices.get("tea"));
            assertTrue(wired.leadership().isLeader());

            assertThrows(IllegalArgumentException.class, () -> wired.locks().obtain(new Object()));
            initiatorFollowsTheLock(wired.locks(), context.getBean(TestCluster.class));
        }
    }

    private static void initiatorFollowsTheLock(LockRegistry<FencedLock> locks, TestCluster cluster) throws Exception {
        LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(locks);
        initiator.setApplicationEventPublisher(event -> {});
        initiator.start();
        try {
            Await.until("it leads", initiator.getContext()::isLeader);
            cluster.isolate(1);
            cluster.advance(Duration.ofSeconds(11));
            Await.until("it is revoked", () -> !initiator.getContext().isLeader());
            cluster.heal();
            Await.until("it leads again", () -> {
                cluster.advance(Duration.ofSeconds(1));
                return initiator.getContext().isLeader();
            });
        } finally {
            initiator.stop();
        }
    }

    @Test
    void variablesOverrideListsAndOtherSpellings() {
        Map<String, Object> file = Map.of(
                "annulus.node.seeds[0]",
                "127.0.0.1:1",
                "annulus.node.seeds[1]",
                "127.0.0.1:${other:2}",
                "annulus.node.data-directory",
                "a");
        assertEquals(
                "[127.0.0.1:1, 127.0.0.1:2]",
                configOf(file, Map.of()).node().seeds().toString());
        AnnulusConfig config = configOf(
                file,
                Map.of(
                        "ANNULUS_NODE_SEEDS",
                        "127.0.0.1:3",
                        "ANNULUS_NODE_DATA_DIRECTORY",
                        "b",
                        "ANNULUS_PORT",
                        "of a service"));
        assertEquals("[127.0.0.1:3]", config.node().seeds().toString());
        assertEquals(Path.of("b").toAbsolutePath(), config.node().dataDirectory());
    }

    @Test
    void quorumsFollowTheCopies() {
        List<String> quorums = configOf(
                        Map.of("annulus.keyspace.default.copies", "1", "annulus.keyspace.spring.copies", "5"), Map.of())
                .keyspaces()
                .stream()
                .map(keyspace -> keyspace.name() + " " + keyspace.writes())
                .sorted()
                .toList();
        assertEquals(List.of("default 1", "jcache 2", "spring 3"), quorums);
    }

    @ParameterizedTest
    @CsvSource({
        "seeds,x,annulus.seeds",
        "node.sedes,x,seeds",
        "node.port,70000,70000",
        "spring.lease-tme,1s,lease-tme",
        "spring.cache-ttl,-1s,cache-ttl",
        "spring.maps.a.value-type,no.Such,no.Such"
    })
    void mistakeIsNamed(String key, String value, String named) {
        Exception failure =
                assertThrows(RuntimeException.class, () -> configOf(Map.of("annulus." + key, value), Map.of()));
        assertTrue(
                (failure + " " + NestedExceptionUtils.getMostSpecificCause(failure)).contains(named),
                failure::toString);
    }

    @Test
    void metadataHasTheDefaultsInForce() throws Exception {
        Map<String, Object> defaults = new HashMap<>();
        for (Resource file : new PathMatchingResourcePatternResolver()
                .getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
            for (JsonNode property :
                    JsonMapper.shared().readTree(file.getContentAsByteArray()).path("properties")) {
                if (property.get("name").asString().startsWith("annulus.") && property.has("defaultValue")) {
                    defaults.put(
                            property.get("name").asString(),
                            property.get("defaultValue").asString());
                }
            }
        }
        assertEquals("5000", defaults.get("annulus.keyspace.default.timeout-millis"));
        AnnulusConfig stated = configOf(defaults, Map.of());
        AnnulusConfig plain = configOf(Map.of(), Map.of());
        assertEquals(plain.node(), stated.node());
        assertEquals(plain.keyspaces(), stated.keyspaces());
    }

    private static AnnulusConfig configOf(Map<String, Object> file, Map<String, Object> variables) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            MutablePropertySources sources = context.getEnvironment().getPropertySources();
            sources.addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
            sources.addLast(new MapPropertySource("file", new TreeMap<>(file)));
            context.register(Simulated.class, AnnulusAutoConfiguration.class);
            context.refresh();
            return context.getBean(AnnulusConfig.class);
        }
    }
}
