package io.annulus.repair.sync;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.ring.StoreRing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Of what one node keeps copies, and who else does, computed once for each ring. Keyspaces with equal quorums share the result. Owned by the event loop. */
public final class KnownShares {

    private final NodeId self;
    private final Map<List<Quorum>, List<RangeCopy>> shares = new HashMap<>();
    private final Map<List<Quorum>, List<RangeCopy>> copies = new HashMap<>();
    private final Map<List<Quorum>, Map<Integer, List<RingMember>>> arcs = new HashMap<>();
    private final Map<KeyspaceSettings, List<KeyspaceRange>> awaited = new HashMap<>();
    private Ring ring;

    record Quorum(int copies, int reads, int writes) {}

    public KnownShares(NodeId self) {
        this.self = self;
    }

    /** As {@link io.annulus.spi.ring.StoreRing#sharesOf} says. */
    public List<RangeCopy> of(Ring now, KeyspaceSettings keyspace) {
        use(now);
        return shares.computeIfAbsent(
                quorums(now, keyspace), any -> StoreRing.of(now).sharesOf(self, keyspace));
    }

    /** As {@link io.annulus.spi.ring.StoreRing#copiesFor} says. */
    public List<RangeCopy> copies(Ring now, KeyspaceSettings keyspace) {
        use(now);
        return copies.computeIfAbsent(
                quorums(now, keyspace), any -> List.copyOf(StoreRing.of(now).copiesFor(self, keyspace)));
    }

    /** The arcs that are read from this node, by number, each with its other owners. */
    public Map<Integer, List<RingMember>> arcs(Ring now, KeyspaceSettings keyspace) {
        use(now);
        return arcs.computeIfAbsent(quorums(now, keyspace), any -> readArcs(now, keyspace));
    }

    /** The ranges that this node must have repaired before the running job switches. */
    public List<KeyspaceRange> awaited(Ring now, KeyspaceSettings keyspace) {
        use(now);
        return awaited.computeIfAbsent(
                keyspace,
                settings -> losingSources(now, settings, StoreRing.of(now).copiesFor(self, settings)));
    }

    /** Those of the streamed ranges that the running job takes from one of their sources. */
    public static List<KeyspaceRange> losingSources(Ring ring, KeyspaceSettings keyspace, List<RangeCopy> streamed) {
        return streamed.stream()
                .filter(range -> ring.replicas(range.first(), keyspace).write().stream()
                        .anyMatch(
                                owners -> range.sources().stream().anyMatch(source -> !owners.isOwner(source.node()))))
                .map(range -> new KeyspaceRange(keyspace.name(), range.first(), range.last()))
                .toList();
    }

    /** All that a keyspace's placement depends on: its own quorum, and that of each layout, which is the same in every arc. */
    static List<Quorum> quorums(Ring ring, KeyspaceSettings keyspace) {
        return Stream.concat(
                        Stream.of(new Quorum(keyspace.copies(), keyspace.reads(), keyspace.writes())),
                        ring.replicas(new Token(0, 0), keyspace).write().stream()
                                .map(set -> new Quorum(set.copies(), set.reads(), set.writes())))
                .toList();
    }

    private void use(Ring now) {
        if (now != ring) {
            shares.clear();
            copies.clear();
            arcs.clear();
            awaited.clear();
            ring = now;
        }
    }

    private Map<Integer, List<RingMember>> readArcs(Ring now, KeyspaceSettings settings) {
        Map<Integer, List<RingMember>> read = new TreeMap<>();
        for (RangeCopy share : of(now, settings)) {
            int arc = share.first().arc(now.arcBits());
            ReplicaSet owners = now.replicas(new TokenPrefix(now.arcBits(), arc).first(), settings)
                    .read();
            if (owners.isOwner(self)) {
                List<RingMember> others = new ArrayList<>(owners.list().owners());
                others.removeIf(owner -> owner.node().equals(self));
                read.put(arc, others);
            }
        }
        return read;
    }
}
