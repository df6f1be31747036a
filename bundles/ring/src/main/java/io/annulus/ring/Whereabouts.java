package io.annulus.ring;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.Membership;
import io.annulus.api.ring.RingMember;
import io.annulus.ring.vote.Electorate;
import java.util.List;
import java.util.Optional;

/** Finds members of a ring through gossip: a node is its name and data directory, and its address may have changed. On the event loop. */
record Whereabouts(Membership membership) {

    /** The member at the address where its data directory was last heard of. */
    RingMember locate(RingMember member) {
        return heard(member)
                .map(known -> new RingMember(
                        member.node(), known.endpoint(), member.storeId(), member.rack(), member.weight()))
                .orElse(member);
    }

    /** Whether a member is not marked down and runs on the data directory that the ring knows. */
    boolean isPresent(RingMember member) {
        return membership.statusOf(member.node()) != MemberStatus.DOWN
                && heard(member).isPresent();
    }

    /** The voters on the successor of a ring, at their current addresses. */
    Electorate voters(RingValue ring) {
        return new Electorate(
                ring.voters().electors().stream().map(this::locate).toList());
    }

    /** The members of a ring, those that are up at their current addresses. */
    List<RingMember> current(Layout layout) {
        return layout.members().stream()
                .map(member -> membership.statusOf(member.node()) == MemberStatus.UP ? locate(member) : member)
                .toList();
    }

    private Optional<Member> heard(RingMember member) {
        return membership
                .member(member.node())
                .map(MemberView::member)
                .filter(known -> known.storeId() == member.storeId());
    }
}
