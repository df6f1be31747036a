package io.annulus.spi.health;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.spi.metadata.LostArcs;
import io.annulus.spi.ring.AgreedValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Which keys have too few owners that serve them; for reads they must also be admitted. */
public final class Quorums {

    /** A node that cannot reach more of the keys than this is most likely cut off, and others serve better. */
    public static final double MOST_MISSING = 0.5;

    /** So many keys are looked at, evenly over the circle. */
    private static final int LOOKS = 256;

    private static final int SHIFT = Long.SIZE - Integer.numberOfTrailingZeros(LOOKS);

    private Quorums() {}

    /** For how large a part of the keys reads and writes that name no quorum of their own fail, 0 to 1; 1 while there is no ring. */
    public static double missing(Annulus annulus, KeyspaceSettings keyspace) {
        return missing(annulus, keyspace, annulus.members());
    }

    /** As {@link #missing}, and also the keys whose owners are up but refuse calls. Those do not count for readiness, because no other node would do better. */
    public static ToDoubleFunction<KeyspaceSettings> failing(Annulus annulus) {
        Map<String, Double> refused = annulus instanceof Monitored node ? node.failing() : Map.of();
        return keyspace -> Math.max(missing(annulus, keyspace), refused.getOrDefault(keyspace.name(), 0.0));
    }

    /** As {@link #missing} if this node's own replica does not answer. */
    static double missingWithoutSelf(Annulus annulus, KeyspaceSettings keyspace) {
        NodeId self = annulus.status().self().node();
        return missing(
                annulus,
                keyspace,
                annulus.members().stream()
                        .filter(view -> !view.member().node().equals(self))
                        .toList());
    }

    private static double missing(Annulus annulus, KeyspaceSettings keyspace, List<MemberView> views) {
        Set<NodeId> notServing = annulus instanceof Monitored node ? node.notServing(keyspace.name()) : Set.of();
        return annulus.ring()
                .ring()
                .filter(ring -> ring.owningMembers() > 0)
                .map(ring -> missing(ring, keyspace, Owners.of(ring, views).withDown(notServing)))
                .orElse(1.0);
    }

    /** The part of the keys, 0 to 1, that a linearizable keyspace refuses until an operator accepts a loss. */
    static double inDoubt(Ring ring, KeyspaceSettings keyspace) {
        if (keyspace.mode() != KeyspaceMode.LINEARIZABLE) {
            return 0;
        }
        return new LostArcs(AgreedValues.of(ring))
                .of(keyspace.name()).stream()
                        .mapToDouble(range ->
                                (double) ((range.last().high() - range.first().high()) >>> 1) / Long.MAX_VALUE)
                        .sum();
    }

    /** The part of the keys, 0 to 1, that lack a quorum without these owners. */
    public static double missing(Ring ring, KeyspaceSettings keyspace, Owners members) {
        if (members.down().isEmpty() && members.notAdmitted().isEmpty()) {
            return 0;
        }
        long without = IntStream.range(0, LOOKS)
                .mapToObj(look -> ring.replicas(new Token((long) look << SHIFT, 0), keyspace))
                .filter(replicas -> !isReachable(replicas, keyspace, members))
                .count();
        return (double) without / LOOKS;
    }

    /** Assumes enough stand-ins for the writes of a sloppy keyspace. */
    static boolean isReachable(Replicas replicas, KeyspaceSettings keyspace, Owners members) {
        return QuorumMargin.ofReads(replicas, keyspace, members::counts) >= 0
                && QuorumMargin.ofWrites(replicas, keyspace, members.down()::contains, node -> false, Long.MAX_VALUE)
                        >= 0;
    }
}
