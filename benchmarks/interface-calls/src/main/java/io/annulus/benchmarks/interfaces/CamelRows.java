package io.annulus.benchmarks.interfaces;

import static io.annulus.benchmarks.interfaces.Checks.require;

import io.annulus.api.Keyspace;
import io.annulus.camel.AnnulusAggregationRepository;
import io.annulus.camel.AnnulusIdempotentRepository;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.DefaultExchange;
import org.apache.camel.support.service.ServiceHelper;

/** The rows of the Camel repositories, which are called as a route would call them. Close it before the node. */
final class CamelRows implements AutoCloseable {

    private final CamelContext camel = new DefaultCamelContext();
    private final AnnulusIdempotentRepository ids;
    private final AnnulusAggregationRepository groups;

    CamelRows(Keyspace keyspace) {
        ids = new AnnulusIdempotentRepository(keyspace, "ids", Duration.ofDays(1));
        groups = new AnnulusAggregationRepository(keyspace, "groups", "");
        ServiceHelper.startService(camel, ids, groups);
    }

    List<Row> against(PlainCalls plain) {
        Consumer<Caller> addId = caller -> pass(caller.small().key());
        Consumer<Caller> duplicate =
                caller -> require(!ids.add(caller.small().key()), caller.small().key());
        Consumer<Caller> openGroups =
                Call.forEachEntry(entry -> groups.add(camel, entry.key(), null, exchangeOf(entry)));
        return List.of(
                Call.of("Camel idempotent add and confirm", Call.NO_FILL, caller -> pass(caller.newKey()))
                        .against(plain.createAndReplace())
                        .withoutValue(),
                Call.of("Camel idempotent duplicate", addId, duplicate)
                        .against(plain.refusedCreate())
                        .withoutValue(),
                Call.ofEntry("Camel aggregation get and add", openGroups, this::aggregate)
                        .against(plain.getAndCompareAndSet()));
    }

    private void pass(String id) {
        require(ids.add(id) && ids.confirm(id), id);
    }

    private void aggregate(Entry entry) {
        Exchange group = groups.get(camel, entry.key());
        require(group != null, entry.key());
        entry.expect(group.getIn().getBody(String.class));
        groups.add(camel, entry.key(), group, exchangeOf(entry));
    }

    private Exchange exchangeOf(Entry entry) {
        Exchange exchange = new DefaultExchange(camel);
        exchange.getIn().setBody(entry.value());
        return exchange;
    }

    @Override
    public void close() {
        ServiceHelper.stopService(groups, ids, camel);
    }
}
