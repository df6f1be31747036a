package io.annulus.api.ring;

import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * The owners of a key in one layout of the ring, and their quorums.
 *
 * @param copies the effective N: the keyspace's, or the number of members that own arcs if that is less
 * @param reads the default R, capped at {@code copies}
 * @param writes the default W, capped at {@code copies}
 * @param list the owners and stand-ins
 */
public record ReplicaSet(int copies, int reads, int writes, PreferenceList list) {

    public ReplicaSet {
        Objects.requireNonNull(list, "list");
    }

    /** The smallest number of owners for which any two quorums overlap. */
    public int majority() {
        return copies / 2 + 1;
    }

    /** Whether a member is one of the owners. */
    public boolean isOwner(NodeId node) {
        List<RingMember> owners = list.owners();
        for (int i = 0; i < owners.size(); i++) {
            if (owners.get(i).node().equals(node)) {
                return true;
            }
        }
        return false;
    }
}
