package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.camel.AnnulusAggregationRepository;
import io.annulus.rig.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.camel.AggregationStrategy;
import org.apache.camel.CamelContext;
import org.apache.camel.Processor;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.model.AggregateDefinition;

/** Aggregators that share one group, and what they have delivered. */
abstract class WithAggregators extends OnThreeNodes {
    final List<String> delivered = new CopyOnWriteArrayList<>();
    final Processor target = group -> delivered.add(group.getIn().getBody(String.class));

    /** Nothing can follow once the keyspace is empty. */
    void assertDelivered(String... bodies) throws Exception {
        Await.until("the groups are delivered and deleted", () -> {
            cluster.advance(Duration.ofMillis(400));
            return delivered.size() >= bodies.length && isEmpty();
        });
        assertEquals(List.of(bodies), delivered.stream().sorted().toList());
    }

    private boolean isEmpty() {
        Optional<Cursor> next = Optional.of(Cursor.start());
        while (next.isPresent()) {
            Chunk<Item> page = keyspace(3)
                    .iterate(next.get(), ReadOptions.defaults())
                    .toCompletableFuture()
                    .join();
            if (!page.items().isEmpty()) {
                return false;
            }
            next = page.next();
        }
        return true;
    }

    CamelContext node(AnnulusAggregationRepository groups, Consumer<AggregateDefinition> rest) throws Exception {
        return node(groups, AggregationStrategies.string(), rest);
    }

    CamelContext node(
            AnnulusAggregationRepository groups, AggregationStrategy strategy, Consumer<AggregateDefinition> rest)
            throws Exception {
        return camel(routes -> {
            routes.from("direct:dead").setBody(routes.body().prepend("dead ")).process(target);
            rest.accept(routes.from("direct:in")
                    .split(routes.body())
                    .aggregate(routes.constant("k"), strategy)
                    .aggregationRepository(groups)
                    .optimisticLocking());
        });
    }

    AnnulusAggregationRepository groups(int node) {
        return groups(keyspace(node));
    }

    static AnnulusAggregationRepository groups(Keyspace keyspace) {
        AnnulusAggregationRepository groups = new AnnulusAggregationRepository(keyspace, "groups", "", LEASE);
        groups.setRecoveryInterval(200);
        return groups;
    }

    static CamelContext send(CamelContext camel, Object... bodies) {
        camel.createProducerTemplate().sendBody("direct:in", List.of(bodies));
        return camel;
    }
}
