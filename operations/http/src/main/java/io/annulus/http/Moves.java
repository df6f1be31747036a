package io.annulus.http;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.ring.StoreRing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Who copies how much from whom while the ring changes. It is reckoned once for each ring. One thread. */
public final class Moves {

    /**
     * What a node copies from another.
     *
     * @param from the old owner
     * @param to the new one
     * @param share part of the keys, 0 to 1
     */
    public record Move(NodeId from, NodeId to, double share) {}

    private long epoch = -1;
    private List<Move> moves = List.of();

    /** What is copied under a ring; nothing when no change is under way. */
    public List<Move> of(Ring ring, List<KeyspaceSettings> keyspaces) {
        if (Movement.of(ring).isEmpty()) {
            return List.of();
        }
        if (ring.epoch() != epoch) {
            moves = reckon(ring, keyspaces);
            epoch = ring.epoch();
        }
        return moves;
    }

    private static List<Move> reckon(Ring ring, List<KeyspaceSettings> keyspaces) {
        List<Move> all = new ArrayList<>();
        List<NodeId> nodes = Stream.concat(ring.members().stream(), ring.targetMembers().stream())
                .map(RingMember::node)
                .distinct()
                .toList();
        for (NodeId node : nodes) {
            Map<NodeId, Double> sources = new TreeMap<>();
            for (KeyspaceSettings keyspace : keyspaces) {
                for (RangeCopy range : StoreRing.of(ring).copiesFor(node, keyspace)) {
                    double part = lengthOf(range)
                            / keyspaces.size()
                            / Math.max(1, range.sources().size());
                    range.sources().forEach(source -> sources.merge(source.node(), part, Double::sum));
                }
            }
            sources.forEach((source, share) -> all.add(new Move(source, node, share)));
        }
        return all;
    }

    private static double lengthOf(RangeCopy range) {
        return place(range.last()) - place(range.first());
    }

    /** Where a token lies on the circle, 0 to 1. */
    private static double place(Token token) {
        return (token.high() >>> 11) * 0x1p-53;
    }
}
