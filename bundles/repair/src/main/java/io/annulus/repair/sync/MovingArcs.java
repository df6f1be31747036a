package io.annulus.repair.sync;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.spi.repair.KeyspaceRanges;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.ring.StoreRing;
import io.annulus.spi.storage.TokenSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The arcs that move from one node to another, computed once for each ring. A span across several arcs leaves out the others. No message names these
 * gaps: both sides derive them from the layouts and the keyspace's definition, never from their own settings or from who was declared dead. Owned by
 * the event loop.
 */
public final class MovingArcs {

    private record Route(List<KnownShares.Quorum> quorums, NodeId source, NodeId receiver) {}

    /** Merged, under the name of any keyspace with those quorums. */
    private final Map<Route, List<KeyspaceRange>> known = new HashMap<>();

    private Ring knownRing;

    /**
     * A span has gaps only if it begins and ends in arcs that move between the two nodes. Otherwise it is whole, which covers more.
     *
     * @param epoch the {@linkplain Copier#epoch epoch} of the transfer
     */
    public TransferRanges within(Ring ring, long epoch, KeyspaceRange span, NodeId source, NodeId receiver) {
        int bits = ring.finestArcBits();
        if (epoch == Copier.UPKEEP
                || span.first().arc(bits) == span.last().arc(bits)
                || Movement.of(ring).isPresent() && StoreRing.of(ring).movementEpoch() != epoch) {
            return TransferRanges.whole(span);
        }
        List<KeyspaceRange> parts = RingKeyspaces.named(ring, span.keyspace()).stream()
                .flatMap(keyspace -> all(ring, keyspace, source, receiver).stream())
                .map(range -> new KeyspaceRange(span.keyspace(), range.first(), range.last()))
                .filter(span::overlaps)
                .map(span::intersection)
                .toList();
        TransferRanges moving = new TransferRanges(parts, true);
        TokenSet tokens = moving.tokens();
        return tokens.contains(span.first()) && tokens.contains(span.last()) ? moving : TransferRanges.whole(span);
    }

    private List<KeyspaceRange> all(Ring ring, KeyspaceSettings keyspace, NodeId source, NodeId receiver) {
        if (ring != knownRing) {
            known.clear();
            knownRing = ring;
        }
        return known.computeIfAbsent(
                new Route(KnownShares.quorums(ring, keyspace), source, receiver),
                any -> KeyspaceRanges.merged(arcs(ring, keyspace, source, receiver)
                        .map(arc -> new KeyspaceRange(keyspace.name(), arc.first(), arc.last()))
                        .toList()));
    }

    /** During a job, the arcs that the receiver streams and the source owned before. Between jobs, those that only the receiver owns. */
    private static Stream<RangeCopy> arcs(Ring ring, KeyspaceSettings keyspace, NodeId source, NodeId receiver) {
        return Movement.of(ring).isPresent()
                ? StoreRing.of(ring).copiesFor(receiver, keyspace).stream()
                        .filter(arc ->
                                ring.replicas(arc.first(), keyspace).read().isOwner(source))
                : StoreRing.of(ring).sharesOf(receiver, keyspace).stream()
                        .filter(arc -> !ring.replicas(arc.first(), keyspace).takesWrites(source));
    }
}
