package io.annulus.regions;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.Membership;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingService;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.EventLoop;
import io.annulus.api.runtime.Messenger;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.api.storage.Entry;
import io.annulus.api.storage.SystemStore;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionHost;
import io.annulus.spi.repair.RecordHash;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.version.RecordFormat;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** What the links work with; the same for production and simulator. */
public record RegionsEnvironment(
        NodeRuntime runtime,
        Messenger messenger,
        Membership membership,
        RingService rings,
        SystemStore system,
        RecordFormat versioning,
        RegionHost host,
        LinkNetwork network,
        RegionsConfig config) {

    /** A Merkle tree has two levels of parts below an arc. */
    private static final int LEAF_BITS = 2 * MerkleLeaves.PART_BITS;

    EventLoop loop() {
        return runtime.loop();
    }

    long nanos() {
        return runtime.time().nanos();
    }

    long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos() - nanos);
    }

    Cancellable after(long millis, Runnable task) {
        return loop().schedule(TimeUnit.MILLISECONDS.toNanos(millis), task);
    }

    /** The ring, unless it is unusable. */
    Optional<Ring> ring() {
        RingState state = rings.state();
        return state.ring().filter(ring -> state.standing() != Standing.CONFLICT && ring.owningMembers() > 0);
    }

    long epoch() {
        return ring().map(Ring::epoch).orElse(0L);
    }

    Optional<Replicas> replicas(LinkedKeyspace keyspace, Token token) {
        return ring().map(ring -> ring.replicas(token, keyspace.settings()));
    }

    int featureLevel() {
        return ring().map(Ring::featureLevel).orElse(FeatureLevel.FIRST);
    }

    AgreedValues agreed() {
        return AgreedValues.of(rings.state());
    }

    NodeId self() {
        return membership.self().node();
    }

    boolean isReachable(RingMember member) {
        return member.node().equals(self()) || membership.statusOf(member.node()) != MemberStatus.DOWN;
    }

    /** A majority of some owners, with this node if it is one; fewer if too many are down. */
    List<RingMember> majorityOf(ReplicaSet set) {
        return set.list().owners().stream()
                .filter(this::isReachable)
                .sorted(Comparator.comparing(owner -> !owner.node().equals(self())))
                .limit(set.majority())
                .toList();
    }

    /** Whether the records of this node may be sent. Those of any other could bring back what was deleted and purged. */
    boolean maySend() {
        return host.hasCurrentData() && host.isInTouch();
    }

    /** The length of the prefixes that are the leaves of this ring's Merkle trees. */
    int leafBits() {
        return ring().map(Ring::arcBits).orElse(0) + LEAF_BITS;
    }

    long hash(Entry entry) {
        return RecordHash.of(versioning, entry);
    }
}
