package io.annulus.regions;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.Membership;
import io.annulus.api.cluster.MembershipListener;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Movement;
import io.annulus.api.ring.PreferenceList;
import io.annulus.api.ring.RangeCopy;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingService;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.ring.AgreedValues;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A ring whose members own every key, as its first member sees it. Tests set its fields, and every vote passes at once. */
public final class TestRing implements Ring, RingService {
    public final Set<NodeId> down = new HashSet<>();
    public long epoch = 5;
    public int featureLevel = FeatureLevel.THIRD;
    public AgreedValues agreed = AgreedValues.NONE;

    /** The owners to which all keys move. */
    public Optional<List<RingMember>> nextOwners = Optional.empty();

    private final List<RingMember> members;

    TestRing(List<SimulatedNode> nodes) {
        members = nodes.stream()
                .map(node ->
                        new RingMember(node.settings().node(), node.settings().endpoint(), 1, "", 100))
                .toList();
    }

    @Override
    public RingState state() {
        return new RingState(Optional.of(this), Standing.OWNER, "");
    }

    @Override
    public void agree(Function<Ring, AgreedValues> change, Completion<Ring> completion) {
        agreed = change.apply(this);
        completion.onResult(this);
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public int featureLevel() {
        return featureLevel;
    }

    @Override
    public AgreedValues agreed() {
        return agreed;
    }

    @Override
    public List<RingMember> members() {
        return members;
    }

    @Override
    public int owningMembers() {
        return members.size();
    }

    @Override
    public Replicas replicas(Token token, KeyspaceSettings settings) {
        List<ReplicaSet> sets = Stream.concat(Stream.of(members), nextOwners.stream())
                .map(owners -> new ReplicaSet(owners.size(), 1, 1, new PreferenceList(owners, List.of())))
                .toList();
        return new Replicas(epoch, sets.get(0), sets, 0, 0);
    }

    @Override
    public Cancellable listen(Consumer<RingState> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void askFor(Endpoint node) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long hash() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int arcBits() {
        return 0;
    }

    @Override
    public RingMember ownerOf(int arc) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Movement> movement() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<RangeCopy> copiesFor(NodeId node, KeyspaceSettings settings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<RangeCopy> sharesOf(NodeId node, KeyspaceSettings settings) {
        return List.of(new RangeCopy(new Token(0, 0), new Token(-1, -1), List.of(), 0));
    }

    final class Gossip implements Membership {
        @Override
        public Member self() {
            return new Member(members.get(0).node(), members.get(0).endpoint(), 1, "", 100, 1, 1, epoch, 0, 0);
        }

        @Override
        public MemberStatus statusOf(NodeId node) {
            return down.contains(node) ? MemberStatus.DOWN : MemberStatus.UP;
        }

        @Override
        public Optional<MemberView> member(NodeId node) {
            return Optional.empty();
        }

        @Override
        public List<MemberView> members() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void announceRing(long ringEpoch, long hash) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void announceMaintenance(long until) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Cancellable listen(MembershipListener listener) {
            throw new UnsupportedOperationException();
        }
    }
}
