package io.annulus.repair.sync;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.internal.hash.Hashing;
import java.util.Optional;
import java.util.Set;

/**
 * An arc of a keyspace that this node shares with another owner.
 *
 * @param keyspace name of the keyspace
 * @param arcBits the circle is cut into {@code 2^arcBits} arcs
 * @param arc number of the arc
 * @param other the other owner
 */
public record ArcPair(String keyspace, int arcBits, int arc, RingMember other) {

    /** Identifies a pair across rings, in which the address and the weight of the other owner may change. */
    public record Id(String keyspace, int arcBits, int arc, NodeId node, long storeId) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Id that
                    && arc == that.arc
                    && arcBits == that.arcBits
                    && storeId == that.storeId
                    && keyspace.equals(that.keyspace)
                    && node.equals(that.node);
        }

        /** The generated one collides for keyspaces whose names differ in their last characters. */
        @Override
        public int hashCode() {
            return Long.hashCode(Hashing.fmix64(((long) keyspace.hashCode() << 32 | arc) ^ storeId) + arcBits);
        }

        /** This pair if it is among some, or else the nearest pair of a smaller ring whose arc contains its arc. */
        public Optional<Id> enclosingIn(Set<Id> known) {
            for (int fewer = 0; fewer <= arcBits && !known.isEmpty(); fewer++) {
                Id wider = new Id(keyspace, arcBits - fewer, arc >> fewer, node, storeId);
                if (known.contains(wider)) {
                    return Optional.of(wider);
                }
            }
            return Optional.empty();
        }
    }

    public Id id() {
        return new Id(keyspace, arcBits, arc, other.node(), other.storeId());
    }
}
