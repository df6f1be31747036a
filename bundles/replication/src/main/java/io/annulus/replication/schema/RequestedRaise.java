package io.annulus.replication.schema;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Ends the creation of a keyspace, and first raises its greatest TTL if the call asks for that. In a rolling deploy other instances ask at the same time, and
 * members restart, so it tries for a while. Used once, on the event loop.
 */
final class RequestedRaise {

    private static final long PATIENCE_MILLIS = 15_000;
    private static final int RETRY_MILLIS = 250;

    private final DefinitionChanges changes;
    private final NodeContext node;
    private final String keyspace;
    private final Definition wanted;
    private final Completion<Set<NodeId>> completion;
    private final long startNanos;

    RequestedRaise(DefinitionChanges changes, String keyspace, Definition wanted, Completion<Set<NodeId>> completion) {
        this.changes = changes;
        this.node = changes.node();
        this.keyspace = keyspace;
        this.wanted = wanted;
        this.completion = completion;
        this.startNanos = node.now();
    }

    /** @param ring has the keyspace, unless it was dropped meanwhile */
    void start(Ring ring) {
        Optional<Definition> lower =
                Definition.of(AgreedValues.of(ring), keyspace).filter(now -> now.isRaisedBy(wanted.terms()));
        if (lower.isEmpty()) {
            changes.confirm(ring, keyspace, completion);
        } else {
            changes.replace(
                    keyspace,
                    lower.get(),
                    raised(lower.get()),
                    Completion.of(completion::onResult, failure -> retry(ring, failure)));
        }
    }

    /** A default TTL usually rises with the greatest one, so the call's applies too. */
    private Definition raised(Definition now) {
        String key = KeyspaceKeys.DEFAULT_TTL_MILLIS.key();
        Map<String, String> defaults =
                new TreeMap<>(now.defaults().or(wanted::defaults).orElseThrow());
        Optional.ofNullable(wanted.defaults().orElseThrow().get(key)).ifPresent(millis -> defaults.put(key, millis));
        return now.withMaxTtl(wanted.terms().maxTtlMillis()).withDefaults(Optional.of(defaults));
    }

    private void retry(Ring tried, Throwable failure) {
        if (node.isClosed()
                || node.millisSince(startNanos) >= PATIENCE_MILLIS
                || TtlRaise.obstacle(tried, keyspace).isPresent()) {
            completion.onFailure(failure);
        } else {
            node.inFlight()
                    .delay(
                            RETRY_MILLIS,
                            () -> start(node.ring()
                                    .current()
                                    .filter(ring -> ring.epoch() > tried.epoch())
                                    .orElse(tried)),
                            () -> completion.onFailure(failure));
        }
    }
}
