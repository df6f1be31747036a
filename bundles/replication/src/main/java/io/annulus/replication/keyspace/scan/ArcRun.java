package io.annulus.replication.keyspace.scan;

import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.spi.ring.FeatureLevel;
import java.util.Set;

/**
 * Decides how many successive arcs one request of an iteration covers. Tokens are uniform, so after a nearly empty reply it asks for more, as
 * far as the same owners hold them. Owned by the event loop.
 */
final class ArcRun {
    private static final int GROWTH = 8;
    private static final int MOST_ARCS = 512;

    private final NodeContext node;
    private final KeyspaceState keyspace;
    private int arcs = 1;
    private boolean mayGrow = true;

    ArcRun(NodeContext node, KeyspaceState keyspace) {
        this.node = node;
        this.keyspace = keyspace;
    }

    /** The last token of the run that begins at a token. Below feature level 5, an owner checks only the two ends of a range. */
    Token lastToken(Token first, Placement placement) {
        Ring ring = node.ring().state().ring().orElseThrow();
        long inArc = -1L >>> ring.finestArcBits();
        long high = first.high() | inArc;
        if (arcs > 1 && ring.featureLevel() >= FeatureLevel.FIFTH && isPlain(placement)) {
            Set<?> owners = Set.copyOf(placement.readers());
            for (int count = 1; count < arcs && high != -1L && hasOwners(new Token(high + 1, 0), owners); count++) {
                high += inArc + 1;
            }
        }
        return new Token(high, -1L);
    }

    private boolean hasOwners(Token token, Set<?> owners) {
        return node.ring()
                .placeAgain(keyspace, token)
                .filter(next ->
                        isPlain(next) && next.readers().size() == owners.size() && owners.containsAll(next.readers()))
                .isPresent();
    }

    private static boolean isPlain(Placement placement) {
        return !placement.isMoving() && !placement.isInDoubt();
    }

    /** @param share of a page that the last run has filled */
    void filled(double share) {
        if (mayGrow && share * GROWTH < 0.5) {
            arcs = Math.min(MOST_ARCS, arcs * GROWTH);
        }
    }

    /** Goes on arc by arc, because an owner may lack only one of them. Returns false if it did so already. */
    boolean narrow() {
        boolean wasWide = arcs > 1;
        arcs = 1;
        mayGrow = false;
        return wasWide;
    }
}
