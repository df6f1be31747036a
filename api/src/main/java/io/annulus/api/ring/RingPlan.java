package io.annulus.api.ring;

import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * Planned topology changes and their effect.
 *
 * @param epoch the epoch of the ring that they would change
 * @param changes the changes, in the order in which they were added
 * @param shares each member's share before and after, sorted by name
 * @param movedFraction the fraction of all replicas that moves, 0 to 1
 * @param movedBytes the bytes that move, estimated from this node's data
 * @param warnings what the operator should read before committing
 * @param refusals violations of the placement rules, such as two replicas in one rack; a commit must override them explicitly
 */
public record RingPlan(
        long epoch,
        List<RingChange> changes,
        List<Share> shares,
        double movedFraction,
        long movedBytes,
        List<String> warnings,
        List<String> refusals) {

    /**
     * One member's share of the data.
     *
     * @param node the member
     * @param before its current fraction of all replicas, 0 to 1
     * @param after its fraction after the changes
     * @param fair its fair share according to weights and racks
     * @param receives the fraction of all replicas that is streamed to it
     */
    public record Share(NodeId node, double before, double after, double fair, double receives) {

        public Share {
            Objects.requireNonNull(node, "node");
        }
    }

    public RingPlan {
        changes = List.copyOf(changes);
        shares = List.copyOf(shares);
        warnings = List.copyOf(warnings);
        refusals = List.copyOf(refusals);
    }
}
