package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.LimitExceededException;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.Codecs;
import io.annulus.camel.AnnulusIdempotentRepository;
import io.annulus.testkit.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The idempotent repository with a lease time. */
@Tag("slow")
class ClaimedIdsTest extends OnThreeNodes {
    private static final Duration SHORT_LEASE = Duration.ofSeconds(1);

    private final AnnulusIdempotentRepository first = ids(keyspace(1));
    private final AnnulusIdempotentRepository second = ids(keyspace(2));

    @Test
    void messageThatComesAgainRightAfterACrashPassesOnce() throws Exception {
        AtomicInteger passed = new AtomicInteger();
        ProducerTemplate producer = camel(routes -> routes.from("direct:in")
                        .idempotentConsumer(routes.body(), second)
                        .process(exchange -> passed.incrementAndGet()))
                .createProducerTemplate();
        assertTrue(first.add("a"));
        cluster.crash(1);
        producer.sendBody("direct:in", "a");
        assertEquals(1, passed.get());
        producer.sendBody("direct:in", "a");
        assertEquals(1, passed.get());
    }

    @Test
    void shortConstructorFreesTheIdOfANodeThatDied() {
        assertTrue(new AnnulusIdempotentRepository(keyspace(1), "orders", Duration.ofDays(1)).add("a"));
        cluster.crash(1);
        assertTrue(new AnnulusIdempotentRepository(keyspace(2), "orders", Duration.ofDays(1)).add("a"));
    }

    @Test
    void consumerThatIsNotEagerNeedsNoConfirmation() {
        assertFalse(first.contains("a"));
        assertTrue(first.add("a"));
        cluster.crash(1);
        cluster.advance(LEASE);
        assertTrue(second.contains("a"));
    }

    @Test
    void livingNodeKeepsItsIdAndAConfirmedOneOutlivesIt() {
        assertTrue(first.add("a"));
        cluster.advance(LEASE);
        assertFalse(first.add("a") || second.add("a"));
        first.confirm("a");
        cluster.crash(1);
        cluster.advance(LEASE);
        assertFalse(second.add("a"));
    }

    @Test
    void failedConfirmationIsRepeatedAndFailedRemovalExpires() {
        assertTrue(first.add("done"));
        cluster.failNext(Fault.WRITE_UNAVAILABLE);
        assertThrows(AnnulusException.class, () -> first.confirm("done"));
        cluster.advance(LEASE);
        assertTrue(first.add("failed"));
        cluster.failNext(Fault.WRITE_UNAVAILABLE);
        assertThrows(AnnulusException.class, () -> first.remove("failed"));
        cluster.advance(LEASE);
        assertTrue(second.add("failed"));
        cluster.crash(1);
        assertFalse(second.add("done"));
    }

    @Test
    void replacedHolderDoesNotRemoveTheId() {
        assertTrue(first.add("a"));
        first.stop();
        cluster.advance(LEASE);
        assertTrue(second.add("a") && second.confirm("a"));
        assertFalse(first.remove("a"));
        assertTrue(first.contains("a"));
    }

    @Test
    void duplicateNeitherConfirmsNorRemovesTheId() throws Exception {
        Exchange duplicate = new DefaultExchange(camel(routes -> {}));
        assertTrue(first.add("a"));
        assertFalse(first.add(duplicate, "a") || first.remove(duplicate, "a"));
        first.confirm(duplicate, "a");
        cluster.crash(1);
        cluster.advance(LEASE);
        assertTrue(second.add("a"));
    }

    @Test
    void failureKeepsTheIdOnlyIfTheRouteSaysSo() throws Exception {
        for (boolean removes : List.of(true, false)) {
            camel(routes -> routes.from("direct:in")
                            .errorHandler(routes.noErrorHandler())
                            .idempotentConsumer(routes.constant("id-" + removes), first)
                            .removeOnFailure(removes)
                            .throwException(new IOException("The target is down.")))
                    .createProducerTemplate()
                    .send("direct:in", exchange -> {});
        }
        cluster.crash(1);
        cluster.advance(LEASE);
        assertTrue(second.add("id-true"));
        assertFalse(second.add("id-false"));
    }

    @Test
    void expiryAboveTheGreatestTtlFailsBeforeTheMessagePasses() {
        cluster.createKeyspace("short", Map.of("mode", "linearizable", "maxTtlMillis", "3600000"));
        assertThrows(
                LimitExceededException.class,
                () -> ids(cluster.keyspace("short")).add("a"));
    }

    @Test
    void releasedIdsAndClaimsOfFormat10AreToldApart() {
        for (String prefix : List.of("", "?")) {
            keyspace(1)
                    .put(
                            Codecs.STRING.encode("idempotent/orders/id" + prefix),
                            Codecs.STRING.encode(prefix + "3f2b8c1e-7a54-4d09-9b6e-0c5d1a2e4f70"),
                            WriteOptions.defaults().withTtlMillis(SHORT_LEASE.toMillis()))
                    .toCompletableFuture()
                    .join();
        }
        assertFalse(second.add("id"));
        assertFalse(AnnulusIdempotentRepository.atMostOnce(keyspace(3), "orders", LEASE)
                .add("id?"));
        assertTrue(second.add("id?"));
    }

    private static AnnulusIdempotentRepository ids(Keyspace keyspace) {
        return new AnnulusIdempotentRepository(keyspace, "orders", Duration.ofDays(1), SHORT_LEASE);
    }
}
