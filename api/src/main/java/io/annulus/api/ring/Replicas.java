package io.annulus.api.ring;

import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * The replicas of one key in one keyspace, at one epoch. While the key's arc moves, a write must reach W in both the old and the new set of
 * owners. Reads use the old set until the new one has all data.
 *
 * <p>A replica refuses a coordinator whose ring predates a change that affects the key. It accepts a coordinator with a newer ring than its
 * own, and fetches that ring.
 *
 * @param epoch the epoch of the ring
 * @param read the owners that serve reads and coordinate causal writes
 * @param write the one or two sets that a write must reach
 * @param readsSince the lowest coordinator epoch for which reads are accepted
 * @param writesSince the lowest coordinator epoch for which writes are accepted
 */
public record Replicas(long epoch, ReplicaSet read, List<ReplicaSet> write, long readsSince, long writesSince) {

    public Replicas {
        Objects.requireNonNull(read, "read");
        write = List.copyOf(write);
        if (write.isEmpty()) {
            throw new IllegalArgumentException("The key has no write replicas in ring epoch " + epoch + ".");
        }
    }

    /** Whether a member is a current or pending owner. */
    public boolean takesWrites(NodeId node) {
        for (int i = 0; i < write.size(); i++) {
            if (write.get(i).isOwner(node)) {
                return true;
            }
        }
        return false;
    }
}
