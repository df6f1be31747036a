package io.annulus.api;

import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingState.Standing;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A node's state, and its view of the nodes that it knows. The views of two nodes may differ.
 *
 * @param ringEpoch the epoch of its ring, or 0 if it has none
 * @param ringHash the hash of that ring
 * @param standing its ring state
 * @param serving whether it accepts requests
 * @param hints the hints that it stores
 * @param beliefs the status of each node in its view, including itself, sorted by name
 */
public record NodeOpinion(
        long ringEpoch,
        long ringHash,
        Standing standing,
        boolean serving,
        HintStatus hints,
        Map<NodeId, MemberStatus> beliefs) {

    public NodeOpinion {
        Objects.requireNonNull(standing, "standing");
        Objects.requireNonNull(hints, "hints");
        beliefs = Collections.unmodifiableMap(new TreeMap<>(beliefs));
    }
}
