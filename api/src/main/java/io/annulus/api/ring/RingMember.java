package io.annulus.api.ring;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import java.util.Objects;

/**
 * A member of a ring.
 *
 * @param node its name
 * @param endpoint its address
 * @param storeId the id of the data directory that owns the arcs; a node with this name and another id has lost its data
 * @param rack its failure domain; {@code zone/rack} also names a zone
 * @param weight its relative share of the arcs, or 0 for none
 */
public record RingMember(NodeId node, Endpoint endpoint, long storeId, String rack, int weight) {

    public RingMember {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(endpoint, "endpoint");
        Objects.requireNonNull(rack, "rack");
    }

    /** The zone of its rack: the text before the first slash, or the whole rack if there is none. */
    public String zone() {
        int slash = rack.indexOf('/');
        return slash < 0 ? rack : rack.substring(0, slash);
    }
}
