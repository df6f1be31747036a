package io.annulus.api.ring;

import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * The owners of a key in one layout of the ring, and how many of them operations need.
 *
 * @param copies N in effect: that of the keyspace, or how many members own arcs where that is less
 * @param reads R of a read that names none, cut down to {@code copies}
 * @param writes W of a write that names none, cut down to {@code copies}
 * @param list owners and stand-ins
 */
public record ReplicaSet(int copies, int reads, int writes, PreferenceList list) {

    public ReplicaSet {
        Objects.requireNonNull(list, "list");
    }

    /** The smallest number of owners of which any two sets meet. */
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
