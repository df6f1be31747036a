package io.annulus.spi.health;

import io.annulus.api.cluster.NodeId;
import java.util.Map;
import java.util.Set;

/** Implemented by a node's {@code Annulus} service, so that an add-on which has only that service can report to the node. */
public interface Monitored {

    ProblemBoard board();

    /**
     * The members that gossip marks up, but that have not answered for a keyspace when asked. Never waits: the first call for a keyspace
     * starts the asking, and returns none.
     */
    default Set<NodeId> notServing(String keyspace) {
        return Set.of();
    }

    /** For keyspaces by name, the part of the keys, 0 to 1, whose default reads or writes fail by what the nodes report, such as full disks. */
    default Map<String, Double> failing() {
        return Map.of();
    }
}
