package io.annulus.spi.health;

import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of a ring that cannot answer reads, as one node sees them. Both sets are in order of name.
 *
 * @param down members that are marked down
 * @param notAdmitted members that are up, but whose answers count toward no read quorum
 */
public record Owners(Set<NodeId> down, Set<NodeId> notAdmitted) {

    public Owners {
        down = Collections.unmodifiableSet(new TreeSet<>(down));
        notAdmitted = Collections.unmodifiableSet(new TreeSet<>(notAdmitted));
    }

    /** Compares the data directory that each member gossips with the one that the ring knows it by. */
    public static Owners of(Ring ring, List<MemberView> views) {
        Map<NodeId, MemberView> byName = new HashMap<>();
        views.forEach(view -> byName.put(view.member().node(), view));
        Set<NodeId> down = new TreeSet<>();
        Set<NodeId> notAdmitted = new TreeSet<>();
        for (RingMember member : ring.members()) {
            MemberView view = byName.get(member.node());
            if (view == null || view.status() == MemberStatus.DOWN) {
                down.add(member.node());
            } else if (view.member().storeId() != member.storeId()) {
                notAdmitted.add(member.node());
            }
        }
        return new Owners(down, notAdmitted);
    }

    /** The same with one more member that is not admitted. */
    public Owners withNotAdmitted(NodeId node) {
        Set<NodeId> more = new TreeSet<>(notAdmitted);
        more.add(node);
        return new Owners(down, more);
    }

    /** The same with more members that count as down. */
    public Owners withDown(Set<NodeId> nodes) {
        Set<NodeId> more = new TreeSet<>(down);
        more.addAll(nodes);
        return new Owners(more, notAdmitted);
    }

    /** Whether a member is up and admitted. */
    public boolean counts(NodeId node) {
        return !down.contains(node) && !notAdmitted.contains(node);
    }
}
