package io.annulus.api.cluster;

import io.annulus.spi.membership.Presence;
import java.util.Objects;

/**
 * A node as gossip knows it.
 *
 * @param node its name
 * @param endpoint where it receives messages
 * @param storeId id of its data directory; another id under the same name is a node that lost its data
 * @param rack its failure domain
 * @param weight its share of arcs
 * @param generation grows with each start of the node
 * @param heartbeat grows with each thing that the node says anew: its ring, that it has none yet, that it lives after all
 * @param ringEpoch epoch of the ring it uses, 0 when it has none
 * @param ringHash hash of that ring
 * @param maintenanceUntil until when it is in maintenance, in milliseconds since 1970; 0, or a time that is over, when it is not
 */
public record Member(
        NodeId node,
        Endpoint endpoint,
        long storeId,
        String rack,
        int weight,
        long generation,
        long heartbeat,
        long ringEpoch,
        long ringHash,
        long maintenanceUntil) {

    public Member {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(endpoint, "endpoint");
        Objects.requireNonNull(rack, "rack");
    }

    /** Whether the node has announced that it lacks many writes, so that reads avoid it. False during maintenance. */
    public boolean isCatchingUp() {
        return maintenanceUntil == Presence.CATCHING_UP;
    }

    /** Whether this state of a node is later than another of the same node. */
    public boolean isLaterThan(Member other) {
        return generation != other.generation ? generation > other.generation : heartbeat > other.heartbeat;
    }
}
