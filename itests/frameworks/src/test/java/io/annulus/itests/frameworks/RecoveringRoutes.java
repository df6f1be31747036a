package io.annulus.itests.frameworks;

import io.annulus.api.Keyspace;
import io.annulus.api.map.Codecs;
import io.annulus.camel.AnnulusAggregationRepository;
import io.annulus.camel.AnnulusIdempotentRepository;
import io.annulus.rig.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Exchange;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;

/** A member's aggregator and idempotent consumer. Both get messages until the journal has the event "end". */
final class RecoveringRoutes extends RouteBuilder {
    private final Keyspace keyspace;
    private final Journal journal;
    private final int member;
    private final AtomicBoolean hasBeenSlow = new AtomicBoolean();

    RecoveringRoutes(Keyspace keyspace, Journal journal, int member) {
        this.keyspace = keyspace;
        this.journal = journal;
        this.member = member;
    }

    @Override
    public void configure() {
        AnnulusAggregationRepository groups = new AnnulusAggregationRepository(keyspace, "groups", "", Member.LEASE);
        groups.setRecoveryInterval(500);
        errorHandler(noErrorHandler());
        from("timer:items?period=100")
                .filter(any -> !hasEnded())
                .process(item -> {
                    item.getIn().setBody(ThreadLocalRandom.current().nextLong());
                    item.getIn().setHeader("group", ThreadLocalRandom.current().nextInt(8));
                })
                .to("direct:aggregate")
                .process(item -> journal.append("accepted", member, item.getIn().getBody(Long.class)));
        from("direct:aggregate")
                .aggregate(header("group"), AggregationStrategies.groupedBody())
                .aggregationRepository(groups)
                .optimisticLocking()
                .parallelProcessing()
                .completionSize(3)
                .completionTimeout(2_000)
                .process(this::deliver);

        // All members get the first order that none has acknowledged.
        from("timer:orders?period=50")
                .filter(any -> !hasEnded())
                .process(
                        order -> order.getIn().setBody(journal.values("ordered").size()))
                .idempotentConsumer(
                        body(), new AnnulusIdempotentRepository(keyspace, "orders", Duration.ofHours(1), Member.LEASE))
                .process(this::ship)
                .end()
                .process(
                        order -> journal.append("ordered", member, order.getIn().getBody(Long.class)));
    }

    /** Every fifth delivery fails. The first new group of each process takes three lease times, so it needs its claim. */
    private void deliver(Exchange group) throws IOException {
        long id = UUID.nameUUIDFromBytes(Codecs.STRING.encode(group.getExchangeId()))
                .getLeastSignificantBits();
        journal.append("begun", member, id);
        boolean isSlow = group.getIn().getHeader(Exchange.REDELIVERED) == null && !hasBeenSlow.getAndSet(true);
        Await.millis(isSlow ? 3 * Member.LEASE.toMillis() : 700);
        if (ThreadLocalRandom.current().nextInt(5) == 0) {
            journal.append("refused", member, id);
            throw new IOException("The target is down.");
        }
        for (Object item : (List<?>) group.getIn().getBody()) {
            journal.append("delivered", member, (Long) item);
        }
    }

    private void ship(Exchange order) {
        journal.append("shipping", member, order.getIn().getBody(Long.class));
        Await.millis(300);
        journal.append("shipped", member, order.getIn().getBody(Long.class));
    }

    private boolean hasEnded() {
        return Files.exists(journal.directory().resolve("end"));
    }
}
