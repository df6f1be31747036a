package io.annulus.ring;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Token;
import io.annulus.spi.consensus.AcceptedLosses;
import io.annulus.spi.consensus.LeaseBreaks;
import io.annulus.spi.consensus.LostArcs;
import io.annulus.spi.ring.AgreedValues;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the arcs that a movement streams without a majority of their owners, because those were declared dead. A movement waits for enough sources
 * otherwise, so every loss of a majority comes to light here, whether one job declared the owners dead or several. Pure.
 */
final class MajorityLoss {
    /** For all keyspaces together, so that the ring stays small enough to be voted on. */
    private static final int MOST_RANGES = 8_192;

    private MajorityLoss() {}

    /** Switches to the new owners, and records the lost arcs in the same ring, so that no operation can reach them in between. */
    static RingValue switched(RingValue ring, Collection<KeyspaceQuorum> keyspaces) {
        Set<Long> dead = ring.dead();
        if (dead.isEmpty() || ring.level() < FeatureLevel.SECOND) {
            return RingSteps.switched(ring);
        }
        Placements before = new Placements(ring.layout());
        Map<Integer, BitSet> byCopies = new TreeMap<>();
        int most = Math.max(1, Math.min(LostArcs.MOST_RANGES, MOST_RANGES / Math.max(1, keyspaces.size())));
        AgreedValues agreed = ring.agreed();
        Set<Long> accepted = new WrittenOff(agreed).storeIds();
        for (KeyspaceQuorum keyspace : keyspaces) {
            BitSet arcs = byCopies.computeIfAbsent(
                    ring.layout().quorumOf(keyspace).copies(), any -> lostArcs(before, keyspace, dead));
            if (arcs.isEmpty()) {
                continue;
            }
            List<KeyspaceRange> ranges =
                    ranges(keyspace.keyspace(), arcs, ring.layout().arcBits(), most);
            long epoch = ring.epoch() + 1;
            agreed = !accepted.isEmpty() && arcs.equals(lostArcs(before, keyspace, accepted))
                    ? new LeaseBreaks(AcceptedLosses.with(agreed, epoch, ranges)).withBreak(epoch, ranges)
                    : new LostArcs(agreed).with(keyspace.keyspace(), ranges);
        }
        return RingSteps.switched(ring.with(agreed));
    }

    private static BitSet lostArcs(Placements before, KeyspaceQuorum keyspace, Set<Long> dead) {
        int bits = before.layout().arcBits();
        BitSet arcs = new BitSet();
        for (int arc = 0; arc < 1 << bits; arc++) {
            ReplicaSet owners = before.setOf(Shares.firstOf(arc, bits), keyspace);
            long gone = owners.list().owners().stream()
                    .filter(owner -> dead.contains(owner.storeId()))
                    .count();
            arcs.set(arc, gone >= owners.majority());
        }
        return arcs;
    }

    /** Joins neighbouring arcs until the ranges are few enough. */
    private static List<KeyspaceRange> ranges(String keyspace, BitSet arcs, int bits, int most) {
        List<KeyspaceRange> ranges = new ArrayList<>();
        for (int first = arcs.nextSetBit(0); first >= 0; first = arcs.nextSetBit(arcs.nextClearBit(first))) {
            Token last = Shares.lastOf(Shares.firstOf(arcs.nextClearBit(first) - 1, bits), bits);
            ranges.add(new KeyspaceRange(keyspace, Shares.firstOf(first, bits), last));
        }
        if (ranges.size() <= most) {
            return ranges;
        }
        BitSet halved = new BitSet();
        arcs.stream().forEach(arc -> halved.set(arc / 2));
        return ranges(keyspace, halved, bits - 1, most);
    }
}
