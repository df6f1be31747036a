package io.annulus.replication.node.context;

import io.annulus.api.AnnulusException;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.metadata.RestoreMark;
import io.annulus.spi.metadata.RestoredData;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.RingService;
import io.annulus.support.peer.Majority;
import io.annulus.support.peer.RingView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The ring as coordinators and replicas use it. Owned by the event loop. */
public final class RingInUse implements RingView {

    /** After this long, a replica that rejected the epoch is asked again under the same ring, because it may have lacked a usable one itself. */
    public static final int REFUSAL_PAUSE_MILLIS = 100;

    private final RingService rings;
    private final LostTokens lost = new LostTokens();

    private Links links = Links.NONE;
    private List<RingMember> voters = List.of();
    private RingState votersIn;
    private Set<String> restoring = Set.of();
    private RingState restoringIn;

    RingInUse(RingService rings) {
        this.rings = rings;
    }

    @Override
    public RingService rings() {
        return rings;
    }

    /** The members of the current ring; none without a ring. Any thread. */
    public List<RingMember> members() {
        return current().map(Ring::members).orElse(List.of());
    }

    public Optional<RingMember> member(NodeId node) {
        return members().stream().filter(member -> member.node().equals(node)).findFirst();
    }

    /** The members, followed by those that the running topology change adds. */
    public List<RingMember> presentAndFutureMembers() {
        Set<NodeId> listed = new HashSet<>();
        List<RingMember> all = new ArrayList<>(members());
        current().ifPresent(ring -> all.addAll(ring.targetMembers()));
        all.removeIf(member -> !listed.add(member.node()));
        return all;
    }

    /** Whether some nodes are a majority of the members, both before and after the running topology change. */
    public boolean isMajority(Set<NodeId> nodes) {
        Predicate<RingMember> votes = member -> nodes.contains(member.node());
        return current()
                .filter(ring -> Majority.among(ring.members(), votes) && Majority.among(ring.targetMembers(), votes))
                .isPresent();
    }

    /** The links to other regions. */
    public Links links() {
        links = links.following(agreed());
        return links;
    }

    /** Whether a keyspace has an unfinished restore. Every operation asks, so the answer is cached. */
    public boolean isRestoring(String keyspace) {
        RingState state = rings.state();
        if (state != restoringIn) {
            restoringIn = state;
            restoring = RestoreMark.KEY.all(AgreedValues.of(state)).keySet();
        }
        return restoring.contains(keyspace);
    }

    /** The voters of the current ring; none without a ring. */
    public List<RingMember> voters() {
        RingState state = rings.state();
        if (state != votersIn) {
            votersIn = state;
            voters = state.ring().map(Ring::voters).orElse(List.of());
        }
        return voters;
    }

    /** The epoch of the ring, or 0 if there is no usable ring. */
    public long epoch() {
        Optional<Ring> ring = usableRing();
        return ring.isPresent() ? ring.get().epoch() : 0;
    }

    /** That of the ring, or the least that may serve if there is none. */
    public int featureLevel() {
        Optional<Ring> ring = current();
        return ring.isPresent() ? ring.get().featureLevel() : FeatureLevel.FOURTH;
    }

    /** Whether records may hold the ranks of overwrites and updates. */
    public boolean hasRanks() {
        return featureLevel() >= FeatureLevel.FIFTH;
    }

    /**
     * The current placement of a key.
     *
     * @throws AnnulusException not applied, if there is no usable ring
     */
    public Placement place(KeyspaceState keyspace, Token token) {
        return Placement.of(rings.state(), keyspace, token, lost);
    }

    /** The current placement of a key, or empty if there is no usable ring. Any thread. */
    public Optional<Placement> placeAgain(KeyspaceState keyspace, Token token) {
        RingState state = rings.state();
        return RingView.serving(state).isPresent()
                ? Optional.of(Placement.of(state, keyspace, token, lost))
                : Optional.empty();
    }

    /**
     * Whether this node accepts a record as an owner. It rejects a coordinator that has missed a change of the key's
     * owners, and trusts one with a newer ring.
     *
     * @param ringEpoch epoch of the coordinator's ring
     */
    public boolean takes(KeyspaceState keyspace, Token token, long ringEpoch, NodeId self) {
        long epoch = epoch();
        if (epoch == 0 || ringEpoch > epoch) {
            return epoch != 0;
        }
        Optional<Placement> placement = placeAgain(keyspace, token);
        return placement.isPresent()
                && ringEpoch >= placement.get().replicas().writesSince()
                && placement.get().replicas().takesWrites(self);
    }

    /** Asks a node for its newer ring. The ring service limits the rate of these requests. */
    public void learnFrom(Endpoint node) {
        rings.askFor(node);
    }

    /** The same, if the node has shown a later epoch than this one has. */
    public void learnFrom(Endpoint node, long itsEpoch) {
        if (itsEpoch > epoch()) {
            learnFrom(node);
        }
    }

    /** Whether this node answers the reads of a coordinator. It rejects one that has missed a change of the token's owners, or the start of a restore. */
    public boolean answers(Endpoint coordinator, KeyspaceState keyspace, Token token, long ringEpoch) {
        long epoch = epoch();
        learnFrom(coordinator, ringEpoch);
        return epoch != 0
                && (ringEpoch >= epoch
                        || !hasMissedRestore(keyspace.name(), ringEpoch)
                                && placeAgain(keyspace, token)
                                        .filter(placement -> ringEpoch
                                                >= placement.replicas().readsSince())
                                        .isPresent());
    }

    private boolean hasMissedRestore(String keyspace, long ringEpoch) {
        return isRestoring(keyspace)
                && RestoredData.of(agreed(), keyspace)
                        .filter(data -> ringEpoch >= data.epoch())
                        .isEmpty();
    }
}
