package io.annulus.api.ring;

import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * Where the copies of one key are, for one keyspace, at one epoch. While the key's arc moves, writes go to two sets of owners, and
 * each must reach its own W in both; reads ask the old set until the new one holds all, then the new one.
 *
 * <p>A replica refuses a coordinator that is too old to know of a change that concerns it: its reads when its ring is older than
 * {@code readsSince}, its writes when it is older than {@code writesSince}. A newer ring than the replica's own is no reason to
 * refuse, but one to ask for it.
 *
 * @param epoch epoch of the ring that says this
 * @param read whom reads ask, and who coordinates causal writes
 * @param write the sets that a write must reach, 1 or 2
 * @param readsSince least epoch of a coordinator whose reads are answered
 * @param writesSince least epoch of a coordinator whose writes are taken
 */
public record Replicas(long epoch, ReplicaSet read, List<ReplicaSet> write, long readsSince, long writesSince) {

    public Replicas {
        Objects.requireNonNull(read, "read");
        write = List.copyOf(write);
        if (write.isEmpty()) {
            throw new IllegalArgumentException("The key has no write replicas in ring epoch " + epoch + ".");
        }
    }

    /** Whether a member keeps a copy now, or is to keep one. */
    public boolean takesWrites(NodeId node) {
        for (int i = 0; i < write.size(); i++) {
            if (write.get(i).isOwner(node)) {
                return true;
            }
        }
        return false;
    }
}
