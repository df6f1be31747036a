package io.annulus.replication;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Movement;
import io.annulus.api.ring.Movement.Phase;
import io.annulus.api.ring.RangeCopy;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.storage.TokenPrefix;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A ring of a layout, and of a second one while there is a movement; it says what production's says. */
final class TestRing implements Ring {

    /**
     * A movement under way.
     *
     * @param copying epoch from which writes go to both
     * @param switched epoch from which reads go to the new owners, 0 as long as they do not
     */
    private record Move(Layout to, long copying, long switched) {}

    /** Those that this ring declares dead; the following rings do not. */
    final Set<RingMember> dead = new HashSet<>();

    private final long epoch;
    private final long writesSince;
    private final long readsSince;
    private final Layout layout;
    private final Optional<Move> move;
    private final int level;
    private final AgreedValues agreed;

    TestRing(long epoch, List<RingMember> members) {
        this(epoch, 0, 0, Layout.of(members), Optional.empty(), FeatureLevel.FIRST, AgreedValues.NONE);
    }

    private TestRing(
            long epoch,
            long writesSince,
            long readsSince,
            Layout layout,
            Optional<Move> move,
            int level,
            AgreedValues agreed) {
        this.epoch = epoch;
        this.writesSince = writesSince;
        this.readsSince = readsSince;
        this.layout = layout;
        this.move = move;
        this.level = level;
        this.agreed = agreed;
    }

    /** The ring that follows: writes go to the owners of another layout too. */
    TestRing copyingTo(Layout target) {
        return with(Optional.of(new Move(target, epoch + 1, 0)));
    }

    TestRing copyingTo(List<RingMember> members) {
        return copyingTo(Layout.of(members));
    }

    /** The ring that follows: reads go to the new owners. */
    TestRing switched() {
        return with(move.map(now -> new Move(now.to(), now.copying(), epoch + 1)));
    }

    /** The ring that follows: the new owners alone are left. */
    TestRing settled() {
        Move last = move.orElseThrow();
        return new TestRing(epoch + 1, last.copying(), last.switched(), last.to(), Optional.empty(), level, agreed);
    }

    /** The ring that follows: the old owners alone are left. */
    TestRing cancelled() {
        return with(Optional.empty());
    }

    /** The ring that follows, in which nothing changes for any key. */
    TestRing next() {
        return with(move);
    }

    private TestRing with(Optional<Move> next) {
        return new TestRing(epoch + 1, writesSince, readsSince, layout, next, level, agreed);
    }

    /** The same epoch at another feature level. */
    TestRing atLevel(int other) {
        return new TestRing(epoch, writesSince, readsSince, layout, move, other, agreed);
    }

    /** The same epoch with more agreed values. */
    TestRing agreeing(AgreedValues other) {
        TreeMap<String, String> all = new TreeMap<>(agreed.all());
        all.putAll(other.all());
        return new TestRing(epoch, writesSince, readsSince, layout, move, level, new AgreedValues(all));
    }

    /** The same epoch with other members. */
    TestRing ownedBy(List<RingMember> members) {
        return new TestRing(epoch, writesSince, readsSince, Layout.of(members), move, level, agreed);
    }

    @Override
    public int featureLevel() {
        return level;
    }

    @Override
    public AgreedValues agreed() {
        return agreed;
    }

    @Override
    public boolean isDead(RingMember member) {
        return dead.contains(member);
    }

    Layout layout() {
        return layout;
    }

    /** What the movement leads to. */
    Layout target() {
        return move.orElseThrow().to();
    }

    /** Whether a movement leaves a key as it is. */
    private static boolean isSame(ReplicaSet now, ReplicaSet next) {
        return now.copies() == next.copies()
                && now.reads() == next.reads()
                && now.writes() == next.writes()
                && nodes(now).equals(nodes(next));
    }

    private static Set<NodeId> nodes(ReplicaSet set) {
        return set.list().owners().stream().map(RingMember::node).collect(Collectors.toSet());
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public long hash() {
        return epoch;
    }

    @Override
    public List<RingMember> members() {
        return layout.members();
    }

    @Override
    public int arcBits() {
        return Layout.ARC_BITS;
    }

    @Override
    public RingMember ownerOf(int arc) {
        return layout.members().get(arc % layout.members().size());
    }

    @Override
    public Replicas replicas(Token token, KeyspaceSettings settings) {
        ReplicaSet now = layout.replicas(token, settings);
        if (move.isEmpty() || isSame(now, move.get().to().replicas(token, settings))) {
            return new Replicas(epoch, now, List.of(now), readsSince, writesSince);
        }
        Move moving = move.get();
        ReplicaSet next = moving.to().replicas(token, settings);
        return moving.switched() > 0
                ? new Replicas(epoch, next, List.of(now, next), moving.switched(), moving.copying())
                : new Replicas(epoch, now, List.of(now, next), readsSince, moving.copying());
    }

    @Override
    public int owningMembers() {
        return layout.members().size();
    }

    @Override
    public Optional<Movement> movement() {
        return move.map(now ->
                new Movement(now.copying(), now.switched() > 0 ? Phase.SWITCHED : Phase.COPYING, false, 1 << 20));
    }

    @Override
    public List<RangeCopy> copiesFor(NodeId node, KeyspaceSettings settings) {
        throw new UnsupportedOperationException("the request path copies no ranges");
    }

    @Override
    public List<RangeCopy> sharesOf(NodeId node, KeyspaceSettings settings) {
        return IntStream.range(0, 1 << Layout.ARC_BITS)
                .mapToObj(arc -> new TokenPrefix(Layout.ARC_BITS, arc))
                .filter(arc -> replicas(arc.first(), settings).takesWrites(node))
                .map(arc -> new RangeCopy(arc.first(), arc.last(), List.of(), 0))
                .toList();
    }

    @Override
    public long settledEpoch() {
        return writesSince;
    }

    @Override
    public List<RingMember> targetMembers() {
        return move.map(Move::to).orElse(layout).members();
    }

    @Override
    public String toString() {
        return "ring " + epoch + movement().map(now -> " " + now.phase()).orElse("");
    }
}
