package io.annulus.replication.admin;

import io.annulus.api.DrainStatus;
import io.annulus.api.Keyspace;
import io.annulus.api.ring.Ring;
import io.annulus.replication.keyspace.StoreKeyspace;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.schema.MapDefinitions;
import io.annulus.spi.map.MapHost;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Gives the maps of one consumer their keyspaces. Any thread. */
final class NodeMapHost implements MapHost {

    /** @param served the node's own handle, which changes if the keyspace is dropped and created again */
    private record Handle(StoreKeyspace served, StoreKeyspace own) {
        void close() {
            if (own != served) {
                own.close(() -> {});
            }
        }
    }

    private final StoreAnnulus annulus;
    private final NodeContext node;
    private final MapDefinitions definitions;
    private final UnaryOperator<StoreKeyspace> opener;
    private final Map<String, Handle> handles = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private boolean isClosed;

    /** @param opener makes the consumer's handle from the node's own */
    NodeMapHost(StoreAnnulus annulus, MapDefinitions definitions, UnaryOperator<StoreKeyspace> opener) {
        this.annulus = annulus;
        this.node = definitions.node();
        this.definitions = definitions;
        this.opener = opener;
    }

    @Override
    public Optional<Served> find(String name) {
        Optional<Ring> ring = annulus.ring().ring();
        return annulus.served(name)
                .filter(any -> ring.isPresent())
                .flatMap(served -> handleOf(name, served))
                .map(own -> new Served(
                        own,
                        Definitions.MAP_TYPES.get(AgreedValues.of(ring.get()), name),
                        own.defaultTtlMillis(),
                        ring.get().alteredQuorum(name).isPresent()));
    }

    private Optional<StoreKeyspace> handleOf(String name, Keyspace served) {
        Handle known = handles.get(name);
        return known != null && known.served() == served ? Optional.of(known.own()) : open(name, served);
    }

    private synchronized Optional<StoreKeyspace> open(String name, Keyspace keyspace) {
        if (isClosed) {
            return Optional.empty();
        }
        StoreKeyspace served = (StoreKeyspace) keyspace;
        if (!handles.containsKey(name) || handles.get(name).served() != served) {
            Optional.ofNullable(handles.put(name, new Handle(served, opener.apply(served))))
                    .ifPresent(Handle::close);
        }
        return Optional.of(handles.get(name).own());
    }

    @Override
    public CompletionStage<Void> create(String name, Map<String, String> settings, String types) {
        return annulus.run(done -> definitions.create(name, settings, types, done));
    }

    @Override
    public CompletionStage<Void> adopt(String name, String types) {
        return annulus.run(done -> definitions.adopt(name, types, done));
    }

    @Override
    public CompletionStage<Void> pause(long millis) {
        return annulus.run(done -> {
            Runnable refuse = () -> done.onFailure(Failures.stopping());
            if (node.isClosed() || annulus.drainStatus().phase() != DrainStatus.Phase.NONE) {
                refuse.run();
            } else {
                node.inFlight().delay(millis, () -> done.onResult(null), refuse);
            }
        });
    }

    @Override
    public long nanos() {
        return node.now();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        handles.values().forEach(Handle::close);
        handles.clear();
    }
}
