package io.annulus.simulator.fake;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.membership.MembershipListener;
import io.annulus.spi.membership.Presence;
import io.annulus.spi.runtime.Cancellable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A membership whose opinions the test sets. */
public class TestMembership implements Membership {

    private final NodeId self;
    protected final Map<NodeId, Member> members = new TreeMap<>();
    private final Map<NodeId, MemberStatus> opinions = new TreeMap<>();
    public boolean current = true;

    public TestMembership(NodeId self, List<NodeSettings> all) {
        this.self = self;
        for (NodeSettings node : all) {
            members.put(
                    node.node(),
                    new Member(node.node(), node.endpoint(), 1, node.rack(), node.weight(), 1, 1, 1, 1, 0));
        }
    }

    public void believe(NodeId node, MemberStatus status) {
        opinions.put(node, status);
    }

    @Override
    public Member self() {
        return members.get(self);
    }

    @Override
    public List<MemberView> members() {
        return members.values().stream().map(this::view).toList();
    }

    /** There is no gossip. */
    @Override
    public List<Member> neighbours() {
        return List.of();
    }

    @Override
    public Optional<MemberView> member(NodeId node) {
        return Optional.ofNullable(members.get(node)).map(this::view);
    }

    @Override
    public MemberStatus statusOf(NodeId node) {
        return opinions.getOrDefault(node, members.containsKey(node) ? MemberStatus.UP : MemberStatus.DOWN);
    }

    @Override
    public boolean isCurrent() {
        return current;
    }

    @Override
    public void announceRing(long epoch, long hash) {
        throw new UnsupportedOperationException("A scripted membership announces no ring.");
    }

    @Override
    public void announceMaintenance(long until) {
        believeInMaintenance(self, until);
    }

    public void believeInMaintenance(NodeId node, long until) {
        members.computeIfPresent(
                node,
                (name, told) -> new Member(
                        name, told.endpoint(), 1, told.rack(), told.weight(), 1, told.heartbeat() + 1, 1, 1, until));
    }

    public void believeOnAnotherDisk(NodeId node) {
        members.computeIfPresent(
                node,
                (name, told) -> new Member(
                        name, told.endpoint(), 2, told.rack(), told.weight(), 1, told.heartbeat() + 1, 1, 1, 0));
    }

    public void forget(NodeId node) {
        members.remove(node);
        opinions.remove(node);
    }

    public void believeInRing(NodeId node, long epoch) {
        members.computeIfPresent(
                node,
                (name, told) -> new Member(
                        name, told.endpoint(), 1, told.rack(), told.weight(), 1, told.heartbeat() + 1, epoch, 1, 0));
    }

    @Override
    public Cancellable listen(MembershipListener listener) {
        // Members of this fake never change their incarnation.
        return () -> {};
    }

    protected MemberView view(Member member) {
        return new MemberView(member, statusOf(member.node()), 0);
    }

    @Override
    public void noteSoleMember(boolean isSole) {}

    @Override
    public void announceStoreId(long storeId) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<String> problems() {
        return List.of();
    }

    @Override
    public Optional<Presence> presence() {
        return Optional.empty();
    }
}
