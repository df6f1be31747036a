package io.annulus.ring.state;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.ring.placement.Layout;
import io.annulus.ring.vote.Electorate;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.ring.RingFollower;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.support.peer.Majority;
import io.annulus.support.peer.Peers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The other nodes, as the ring finds them through gossip: a node is its name and data directory, and its address may have changed. On the event loop. */
public record RingPeers(NodeRuntime runtime, Messenger messenger, Membership membership, NodeId self) implements Peers {

    /** The member at the address where its data directory was last heard of. */
    public RingMember locate(RingMember member) {
        return membership
                .member(member.node())
                .map(MemberView::member)
                .filter(known -> known.storeId() == member.storeId())
                .map(known -> new RingMember(
                        member.node(), known.endpoint(), member.storeId(), member.rack(), member.weight()))
                .orElse(member);
    }

    /** Whether a member is not marked down and runs on the data directory that the ring knows. */
    public boolean isPresent(RingMember member) {
        return isPresent(member.node(), member.storeId());
    }

    public boolean isPresent(NodeId node, long storeId) {
        return membership
                .member(node)
                .filter(view ->
                        view.status() != MemberStatus.DOWN && view.member().storeId() == storeId)
                .isPresent();
    }

    public boolean hasMajorityOf(List<RingMember> voters) {
        return Majority.among(voters, this::isPresent);
    }

    /** See {@link RingFollower#listInstances}. */
    public List<Endpoint> listInstances() {
        return membership instanceof RingFollower follower ? follower.listInstances() : List.of();
    }

    /** See {@link RingFollower#listKnownInstances}. */
    public List<Endpoint> listKnownInstances() {
        return membership instanceof RingFollower follower ? follower.listKnownInstances() : List.of();
    }

    /** The voters on the successor of a ring, at their current addresses. */
    public Electorate voters(RingValue ring) {
        return new Electorate(
                ring.voters().electors().stream().map(this::locate).toList());
    }

    /** The members of a ring, those that are up at their current addresses. */
    public List<RingMember> current(Layout layout) {
        return layout.members().stream()
                .map(member -> membership.statusOf(member.node()) == MemberStatus.UP ? locate(member) : member)
                .toList();
    }

    /** A ring with the current addresses of its members, at the same epoch. One with a job keeps its addresses. */
    public RingValue located(RingValue ring) {
        return ring.hasJob() ? ring : RingSteps.withAddresses(ring, current(ring.layout()));
    }

    /**
     * Why a node that some changes bring in cannot have its address. Gossip decides that, because a ring with a job keeps former addresses. A
     * member that takes its own place may have any address, like one that restarts.
     */
    public Optional<String> takenAddress(Layout layout, List<RingChange> changes) {
        Map<NodeId, Endpoint> taken = new TreeMap<>();
        layout.members()
                .forEach(member -> taken.put(member.node(), locate(member).endpoint()));
        for (RingChange change : changes) {
            Set<NodeId> departing =
                    change instanceof RingChange.Leave leave ? Set.of(leave.node()) : Move.deadOf(List.of(change));
            departing.forEach(taken::remove);
            for (RingMember newcomer : Move.newcomersOf(List.of(change)).toList()) {
                Optional<NodeId> holder = taken.keySet().stream()
                        .filter(node -> taken.get(node).equals(newcomer.endpoint()))
                        .findFirst();
                if (holder.isPresent() && !taken.containsKey(newcomer.node()) && !departing.contains(newcomer.node())) {
                    return Optional.of(newcomer.node() + " cannot join at " + newcomer.endpoint()
                            + ", which is the address of " + holder.get() + ". Give it its own address.");
                }
                taken.put(newcomer.node(), newcomer.endpoint());
            }
        }
        return Optional.empty();
    }
}
