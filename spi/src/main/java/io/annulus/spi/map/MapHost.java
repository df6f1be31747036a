package io.annulus.spi.map;

import io.annulus.api.Client;
import io.annulus.api.Keyspace;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The node as the maps of one consumer see it. Each map is a keyspace, whose types the ring records. Any thread; no call blocks. */
public interface MapHost {

    /** Implemented by a node's {@code Annulus} service. */
    interface Source {
        /** For the program around an embedded node. */
        MapHost mapHost();

        /** For a bundle, with its own limits and metrics. */
        MapHost mapHost(Client client);
    }

    /**
     * A keyspace that the node serves.
     *
     * @param types empty if it has not been opened as a map
     * @param defaultTtlMillis 0 for none
     * @param hasAlteredCopies whether an operator has set its replication factor
     */
    record Served(Keyspace keyspace, Optional<String> types, long defaultTtlMillis, boolean hasAlteredCopies) {}

    Optional<Served> find(String name);

    /**
     * Creates a keyspace on every node and records its types, unless the name exists.
     *
     * @param settings the keys of a keyspace's file
     * @return fails with an {@link IllegalStateException} if the vote may succeed later
     */
    CompletionStage<Void> create(String name, Map<String, String> settings, String types);

    /** Records the types of a keyspace that has none. It fails as {@link #create} does. */
    CompletionStage<Void> adopt(String name, String types);

    /** Completes after a time, or fails if the node will serve no more. */
    CompletionStage<Void> pause(long millis);

    /** The monotonic time. */
    long nanos();

    /** The consumer is gone, so its operations and subscriptions end. */
    void close();
}
