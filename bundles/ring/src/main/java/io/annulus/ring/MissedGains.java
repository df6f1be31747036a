package io.annulus.ring;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Token;
import io.annulus.spi.ring.RingKeyspaces;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the arcs that a node gained between its snapshot and a later one of another node. Their former owners may have dropped them by then, so
 * their data is in neither snapshot. Pure.
 */
final class MissedGains {
    static final String EXPLANATION =
            "A topology change gave this node arcs after its snapshot, and ended before the snapshots of other nodes. Prefer snapshots between which no job has ended.";

    private MissedGains() {}

    static boolean exist(NodeId node, EvenRing own, EvenRing later) {
        if (later.value().readsSince() <= own.epoch()) {
            return false;
        }
        int bits = later.finestArcBits();
        return keyspaces(own).stream().anyMatch(keyspace -> IntStream.range(0, 1 << bits)
                .mapToObj(arc -> Shares.firstOf(arc, bits))
                .anyMatch(token -> serves(node, later, keyspace, token) && !serves(node, own, keyspace, token)));
    }

    /** A ring below feature level 3 defines none, so the usual values of N stand for them. */
    private static List<KeyspaceSettings> keyspaces(EvenRing ring) {
        List<KeyspaceSettings> defined = RingKeyspaces.of(ring);
        return defined.isEmpty()
                ? IntStream.rangeClosed(1, Plans.usual().copies())
                        .mapToObj(copies -> KeyspaceSettings.of(Plans.usual().keyspace(), KeyspaceMode.CAUSAL, copies))
                        .toList()
                : defined;
    }

    private static boolean serves(NodeId node, EvenRing ring, KeyspaceSettings keyspace, Token token) {
        return ring.replicas(token, keyspace).read().list().owners().stream()
                .anyMatch(owner -> owner.node().equals(node));
    }
}
