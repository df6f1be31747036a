package io.annulus.api;

import io.annulus.api.cluster.Endpoint;
import java.util.List;
import java.util.Objects;

/**
 * What one replica stores for a key.
 *
 * @param node the replica's name
 * @param endpoint its address
 * @param rack its failure domain
 * @param role whether it owns the key
 * @param state its reply
 * @param siblings its values, if any
 * @param digest the digest of its record, or 0 if it has none; replicas that agree have the same
 * @param micros the latency of its reply, or 0 if it was silent
 * @param where where it looked for the record, such as {@code memtable, 000012.sst}; empty if it does not report that
 */
public record ReplicaHolding(
        String node,
        Endpoint endpoint,
        String rack,
        ReplicaAnswer.Role role,
        State state,
        List<Sibling> siblings,
        long digest,
        long micros,
        String where) {

    /** The reply of a replica. */
    public enum State {
        /** It holds at least one value. */
        VALUE,
        /** It holds a tombstone. */
        TOMBSTONE,
        /** It holds nothing. */
        ABSENT,
        /** It did not answer in time. */
        SILENT,
        /** It refused or failed. */
        FAILED,
    }

    public ReplicaHolding {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(endpoint, "endpoint");
        Objects.requireNonNull(rack, "rack");
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(where, "where");
        siblings = List.copyOf(siblings);
    }
}
