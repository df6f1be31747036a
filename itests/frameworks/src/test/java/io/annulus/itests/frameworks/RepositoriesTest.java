package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.camel.AnnulusAggregationRepository;
import io.annulus.camel.AnnulusIdempotentRepository;
import io.annulus.jcache.AnnulusCachingProvider;
import io.annulus.rig.process.Await;
import io.annulus.testkit.Fault;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.component.jcache.processor.aggregate.JCacheAggregationRepository;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.spi.AggregationRepository;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.spi.OptimisticLockingAggregationRepository.OptimisticLockingException;
import org.apache.camel.support.DefaultExchange;
import org.apache.camel.support.DefaultExchangeHolder;
import org.junit.jupiter.api.Test;

class RepositoriesTest extends OnThreeNodes {
    private record Order(int number) implements Serializable {}

    private final IdempotentRepository ids = ids(1, "orders");
    private final IdempotentRepository sameIds = ids(2, "orders");
    private final List<String> completed = new CopyOnWriteArrayList<>();

    @Test
    void idPassesOnceUntilItExpiresOrIsRemoved() {
        assertTrue(ids.add("a"));
        assertFalse(ids.add("a") || sameIds.add("a"));
        cluster.advance(Duration.ofSeconds(31));
        assertTrue(sameIds.add("a"));
        assertTrue(ids.remove("a"));
        assertFalse(ids.remove("a") || sameIds.contains("a"));
    }

    @Test
    void clearLeavesOtherRepositories() {
        IdempotentRepository other = ids(1, "orders2");
        assertTrue(ids.add("a") && other.add("a"));
        sameIds.clear();
        assertFalse(ids.contains("a"));
        assertTrue(other.contains("a"));
    }

    @Test
    void redeliveryAfterAnUndecidedWritePassesOnce() {
        for (Fault fault : List.of(Fault.WRITE_UNACKNOWLEDGED, Fault.WRITE_UNAVAILABLE)) {
            cluster.failNext(fault);
            assertThrows(AnnulusException.class, () -> ids.add("a"));
        }
        assertFalse(sameIds.add("a"));
        assertTrue(ids.add("a"));
        assertFalse(ids.add("a"));
    }

    @Test
    void redeliveryAfterALostWriteYieldsToAnotherNode() {
        cluster.failNext(Fault.WRITE_LOST);
        assertThrows(AnnulusException.class, () -> ids.add("a"));
        assertTrue(sameIds.add("a"));
        assertFalse(ids.add("a"));
    }

    @Test
    void camelsJcacheRepositoryCarriesAGroupToTheNextNode() throws Exception {
        aggregator(jcache(1, false), false).sendBody("direct:in", "a");
        ProducerTemplate next = aggregator(jcache(2, false), false);
        next.sendBody("direct:in", "b");
        next.sendBody("direct:in", "c");
        Await.until("the group is complete", () -> completed.equals(List.of("abc")));
    }

    /** When this fails, Camel may have made our own repository unnecessary. */
    @Test
    void camelsJcacheRepositoryCannotLockOptimistically() throws Exception {
        CamelContext camel = camel(routes -> {});
        JCacheAggregationRepository groups = jcache(1, true);
        groups.add(camel, "k", null, exchange(camel, "a"));
        assertThrows(
                OptimisticLockingException.class,
                () -> groups.add(camel, "k", groups.get(camel, "k"), exchange(camel, "ab")));
        assertThrows(OptimisticLockingException.class, () -> groups.add(camel, "k", null, exchange(camel, "refused")));
        assertEquals("refused", groups.get(camel, "k").getIn().getBody());
    }

    @Test
    void nodesAggregateOneGroup() throws Exception {
        ProducerTemplate one = aggregator(groups(1, ""), true);
        one.sendBody("direct:in", "a");
        aggregator(groups(2, ""), true).sendBody("direct:in", "b");
        assertEquals(Set.of("k"), groups(3, "").getKeys());
        one.sendBody("direct:in", "c");
        Await.until("the group is complete", () -> completed.equals(List.of("abc")));
        assertEquals(Set.of(), groups(3, "").getKeys());
    }

    @Test
    void groupedBodiesAreKept() throws Exception {
        ProducerTemplate producer = camel(routes -> routes.from("direct:in")
                        .aggregate(routes.constant("k"), AggregationStrategies.groupedBody())
                        .aggregationRepository(groups(1, ""))
                        .optimisticLocking()
                        .completionSize(3)
                        .process(group -> completed.add(group.getIn().getBody().toString())))
                .createProducerTemplate();
        List.of("a", "b", "c").forEach(body -> producer.sendBody("direct:in", body));
        Await.until("the group is complete", () -> !completed.isEmpty());
        assertEquals(List.of("[a, b, c]"), completed);
    }

    @Test
    void staleGroupChangesNothing() throws Exception {
        CamelContext camel = camel(routes -> {});
        AnnulusAggregationRepository groups = groups(1, "");
        groups.add(camel, "k", null, exchange(camel, "a"));
        Exchange stale = groups.get(camel, "k");
        groups(2, "").add(camel, "k", stale, exchange(camel, "ab"));
        assertThrows(OptimisticLockingException.class, () -> groups.add(camel, "k", null, stale));
        assertThrows(OptimisticLockingException.class, () -> groups.add(camel, "k", stale, stale));
        assertThrows(OptimisticLockingException.class, () -> groups.remove(camel, "k", stale));
        assertEquals("ab", groups.get(camel, "k").getIn().getBody());
    }

    @Test
    void onlyAllowedClassesAreWrittenAndRead() throws Exception {
        CamelContext camel = camel(routes -> {});
        Exchange orders = exchange(camel, List.of(new Order(1)));
        orders.getIn().setHeader("bytes", new byte[] {1});
        AnnulusAggregationRepository strict = groups(1, "");
        AnnulusAggregationRepository allowing = groups(2, "io.annulus.itests.**");
        assertThrows(IllegalStateException.class, () -> strict.add(camel, "k", null, orders));
        assertThrows(IllegalArgumentException.class, () -> strict.add(camel, "k", null, exchange(camel, new Object())));
        allowing.add(camel, "k", null, orders);
        assertEquals(List.of(new Order(1)), allowing.get(camel, "k").getIn().getBody());
        assertTrue(assertThrows(IllegalStateException.class, () -> strict.get(camel, "k"))
                .getMessage()
                .contains("Order is not allowed"));
    }

    private IdempotentRepository ids(int node, String name) {
        return AnnulusIdempotentRepository.atMostOnce(keyspace(node), name, Duration.ofSeconds(30));
    }

    private AnnulusAggregationRepository groups(int node, String allowed) {
        return new AnnulusAggregationRepository(keyspace(node), "groups", allowed);
    }

    private JCacheAggregationRepository jcache(int node, boolean isOptimistic) {
        CacheManager manager = new AnnulusCachingProvider(keyspace(node)).getCacheManager();
        JCacheAggregationRepository groups = new JCacheAggregationRepository();
        groups.setCache(manager.createCache(
                "groups",
                new MutableConfiguration<String, DefaultExchangeHolder>()
                        .setTypes(String.class, DefaultExchangeHolder.class)));
        groups.setOptimistic(isOptimistic);
        return groups;
    }

    private ProducerTemplate aggregator(AggregationRepository groups, boolean isOptimistic) throws Exception {
        return camel(routes -> {
                    AggregateDefinition aggregate = routes.from("direct:in")
                            .aggregate(routes.constant("k"), RepositoriesTest::append)
                            .aggregationRepository(groups)
                            .completionSize(3);
                    (isOptimistic ? aggregate.optimisticLocking() : aggregate)
                            .process(group -> completed.add(group.getIn().getBody(String.class)));
                })
                .createProducerTemplate();
    }

    private static Exchange append(Exchange group, Exchange next) {
        if (group == null) {
            return next;
        }
        group.getIn().setBody(group.getIn().getBody(String.class) + next.getIn().getBody());
        return group;
    }

    private static Exchange exchange(CamelContext camel, Object body) {
        Exchange exchange = new DefaultExchange(camel);
        exchange.getIn().setBody(body);
        return exchange;
    }
}
