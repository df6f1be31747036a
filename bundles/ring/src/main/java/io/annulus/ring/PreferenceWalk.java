package io.annulus.ring;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.PreferenceList;
import io.annulus.api.ring.RingMember;
import io.annulus.spi.ring.LazyList;
import java.util.BitSet;
import java.util.List;

/**
 * Makes the preference list of an arc: its owners by {@link CopyWalk}, and on demand its stand-ins by {@link StandInWalk}.
 * Immutable; any thread.
 */
final class PreferenceWalk {

    private final Layout ring;
    private final CopyWalk walk;

    PreferenceWalk(Layout ring) {
        this.ring = ring;
        this.walk = CopyWalk.of(ring.members(), ring.owners());
    }

    int owningMembers() {
        return walk.owning();
    }

    /** The preference list of an arc; {@code copies} is at most the number of owning members. */
    PreferenceList from(int arc, int copies) {
        int[] owners = new int[copies];
        walk.find(ring.owners(), arc, copies, owners, 0);
        RingMember[] members = new RingMember[copies];
        for (int i = 0; i < copies; i++) {
            members[i] = ring.members().get(owners[i]);
        }
        return new PreferenceList(
                List.of(members),
                new LazyList<>(walk.owning() - copies, () -> new StandInWalk(ring, walk, arc, owners)));
    }

    /** The arcs that have a node among their first {@code copies} owners. Builds no preference list. */
    BitSet arcsOf(NodeId node, int copies) {
        int member = ring.member(node).map(ring.members()::indexOf).orElse(-1);
        int[] owners = new int[copies];
        BitSet arcs = new BitSet();
        for (int arc = 0; arc < ring.owners().length; arc++) {
            walk.find(ring.owners(), arc, copies, owners, 0);
            if (CopyWalk.contains(owners, 0, copies, member)) {
                arcs.set(arc);
            }
        }
        return arcs;
    }
}
