package io.annulus.spi.health;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import java.util.function.Predicate;

/** How many more replicas the default calls to a key can lose. Below 0, they fail. Consensus needs majorities, whatever R and W are. */
public final class QuorumMargin {

    private QuorumMargin() {}

    /** @param counts whether an owner counts toward a read quorum */
    public static long ofReads(Replicas replicas, KeyspaceSettings keyspace, Predicate<NodeId> counts) {
        ReplicaSet set = replicas.read();
        return count(set, counts) - (keyspace.linearizable() ? set.majority() : set.reads());
    }

    /**
     * The margin of the weakest set of owners. In a sloppy keyspace, a stand-in takes the place of an owner that is down, but not of one that refuses.
     *
     * @param refuses whether an owner that is up refuses writes
     * @param writableMembers how many members of the ring take writes
     */
    public static long ofWrites(
            Replicas replicas,
            KeyspaceSettings keyspace,
            Predicate<NodeId> isDown,
            Predicate<NodeId> refuses,
            long writableMembers) {
        long least = Long.MAX_VALUE;
        for (ReplicaSet set : replicas.write()) {
            long owners = count(set, isDown.or(refuses).negate());
            long standIns = keyspace.sloppy() ? Math.min(count(set, isDown), Math.max(0, writableMembers - owners)) : 0;
            least = Math.min(
                    least, keyspace.linearizable() ? owners - set.majority() : owners + standIns - set.writes());
        }
        return least;
    }

    private static long count(ReplicaSet set, Predicate<NodeId> condition) {
        return set.list().owners().stream()
                .filter(owner -> condition.test(owner.node()))
                .count();
    }
}
