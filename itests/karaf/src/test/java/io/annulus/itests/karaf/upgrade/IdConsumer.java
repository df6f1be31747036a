package io.annulus.itests.karaf.upgrade;

import io.annulus.api.Keyspace;
import io.annulus.camel.AnnulusIdempotentRepository;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** A Declarative Services component that passes an id through the Camel bundle's idempotent repository, and returns whether it was new. */
public final class IdConsumer implements UnaryOperator<String> {
    private final AnnulusIdempotentRepository ids;

    public IdConsumer(Keyspace keyspace) {
        ids = new AnnulusIdempotentRepository(keyspace, "updates", Duration.ofHours(1), Duration.ofSeconds(10));
    }

    @Override
    public String apply(String id) {
        return ids.add(id) && ids.confirm(id) ? "new" : "duplicate";
    }
}
