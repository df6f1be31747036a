package io.annulus.ring.history;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.ring.history.witness.DirectoryGuard;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.LostDirectories;
import io.annulus.ring.state.RingCodec;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.metadata.RingHistory;
import io.annulus.spi.runtime.Sender;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Keeps apart the histories that a {@link io.annulus.ring.topology.Recovery} or a restore of all nodes has forked: decides which received rings count, and whether this
 * node is on the side that was given up. Owned by the event loop.
 */
public final class RingFence {

    /** What to do with a received ring. */
    public enum Action {
        /** Adopt it if its epoch is higher. */
        ADOPT,
        /** Ignore it. The sender needs this node's ring, whatever the epochs say. */
        CORRECT,
        /** Ignore it. */
        IGNORE,
    }

    /** What a node announces as hash once a restore has discarded its ring. The restored ring may come to the same epoch. */
    static final long DISCARDED_HASH = 2;

    private static final String DISCARDED =
            "The cluster was restored from snapshots without this node. Its newer ring and data would undo the restore, so it serves nothing."
                    + " Restore it with kv:restore --all-nodes, or start it on an empty data directory and, if it is to own data, add it with kv:join.";

    private final DirectoryGuard directory;
    private final RingPeers peers;

    /** The ids of restores that other nodes have found in their snapshots, at most one for each node. */
    private final Set<Long> earlierRestores = new HashSet<>();

    /** The last ring that has given up this directory. It counts before it is stored, and even if its epoch is too low to be adopted. */
    private Optional<RingValue> excluding = Optional.empty();

    /** The last node whose later ring was ignored because the restore of this node is not recorded yet. */
    private Optional<NodeId> doubted = Optional.empty();

    /** The ring with which a restored node has started. */
    private Optional<EvenRing> restored = Optional.empty();

    /** The hashes of the discarded rings of {@link #discardedEpoch}, at most one for each node. */
    private final Set<Long> discardedHashes = new HashSet<>();

    private Supplier<Optional<RingValue>> accepted = Optional::empty;
    private long discardedEpoch;

    public RingFence(DirectoryGuard directory, RingPeers peers) {
        this.directory = directory;
        this.peers = peers;
    }

    /** @param vote gives the ring that this node has accepted as the next one */
    public void recallVoteWith(Supplier<Optional<RingValue>> vote) {
        accepted = vote;
    }

    /**
     * The successor that this node has voted for, if a node that is down has announced it. It is then chosen, and perhaps nobody else has it.
     * A restore is left to the checks of {@link #receive}.
     */
    public Optional<RingValue> chosenUnseen(RingValue own) {
        List<Long> announced = peers.membership().members().stream()
                .filter(view ->
                        view.status() == MemberStatus.DOWN && view.member().ringEpoch() == own.epoch() + 1)
                .map(view -> view.member().ringHash())
                .toList();
        if (announced.isEmpty() || directory.isRestorePending() || refusal(own).isPresent()) {
            return Optional.empty();
        }
        return accepted.get().filter(next -> !differInRestore(next, own) && announced.contains(RingCodec.hash(next)));
    }

    /** Takes a ring of this cluster, which may change the {@link #refusal}. */
    public Action receive(Sender from, SentRing sent, RingValue own) {
        RingValue received = sent.value();
        if (sent.predatesRestore() && directory.isRestorePending()) {
            earlierRestores.add(restoreId(received));
        }
        Action action =
                directory.isRestorePending() ? whilePending(from, received, own) : byRestores(from, received, own);
        if (action != Action.ADOPT) {
            return action;
        }
        if (LostDirectories.include(own, from.storeId()) || !followsRecovery(received, own)) {
            // Lost voters may have chosen it, so its epoch means nothing.
            return Action.CORRECT;
        }
        if (excludesThisNode(received) && !(own.epoch() > received.epoch() && followsRecovery(own, received))) {
            excluding = Optional.of(received);
        }
        return Action.ADOPT;
    }

    /**
     * Nothing in a later ring says whether it is from a later snapshot or from the discarded history. So only an owner in both rings is believed:
     * it was restored too, or its marks show that it was not.
     */
    private Action whilePending(Sender from, RingValue received, RingValue own) {
        boolean wasOwner = owns(own, from.node());
        boolean isLater = received.epoch() > own.epoch();
        if (wasOwner && owns(received, from.storeId())) {
            return isLater ? Action.ADOPT : byRestores(from, received, own);
        }
        if (isLater) {
            doubted = Optional.of(from.node());
        }
        return Action.IGNORE;
    }

    private Action byRestores(Sender from, RingValue received, RingValue own) {
        if (!differInRestore(received, own)) {
            return Action.ADOPT;
        }
        Action byOrder = byOrder(from, received, own);
        boolean hasLaterId = restoreId(received) > restoreId(own);
        if (byOrder == Action.CORRECT && !hasLaterId) {
            noteDiscarded(received);
        }
        if (byOrder != Action.ADOPT) {
            return byOrder;
        }
        if (mayBeClone(from, received, own) && !hasVotedForRestoreOf(received)) {
            return Action.IGNORE;
        }
        // An owner that was left out may hold the only copy of the newer data. Its marks make the restored nodes
        // amnesiac instead.
        boolean staysOwner = owns(own, directory.admittedId()) && owns(received, directory.admittedId());
        if (!received.history().discards(own.history(), own.epoch()) || staysOwner && received.epoch() > own.epoch()) {
            return Action.ADOPT;
        }
        if (directory.isRestorePending() && hasLaterId) {
            // This node was restored too, and follows once that ring has overtaken its own.
            doubted = Optional.of(from.node());
        } else if (!directory.isDiscarded()) {
            directory.discard();
            peers.membership().announceRing(peers.membership().self().ringEpoch(), DISCARDED_HASH);
        }
        return Action.IGNORE;
    }

    private void noteDiscarded(RingValue ring) {
        if (ring.epoch() > discardedEpoch) {
            discardedEpoch = ring.epoch();
            discardedHashes.clear();
        }
        if (ring.epoch() == discardedEpoch) {
            discardedHashes.add(RingCodec.hash(ring));
        }
    }

    /** Whether only discarded rings of the same epoch can explain a conflict. Overtaking any other rival would drop its history. */
    public boolean conflictsOnlyWithDiscarded(EvenRing used) {
        return discardedEpoch == used.epoch()
                && refusal(used.value()).isEmpty()
                && peers.running()
                        .filter(node -> node.ringEpoch() == used.epoch())
                        .map(Member::ringHash)
                        .allMatch(hash ->
                                hash == used.hash() || hash == DISCARDED_HASH || discardedHashes.contains(hash));
    }

    /** The highest epoch of a received ring that this node's ring has discarded. */
    public long discardedEpoch() {
        return discardedEpoch;
    }

    /**
     * Which of two rings has the later restore. If neither descends from the other, the nodes that own data in both took part in both restores, so
     * they hold the later one. The ids, which come from clocks, decide only if there are no such nodes or they disagree.
     */
    private Action byOrder(Sender from, RingValue received, RingValue own) {
        RingHistory theirs = received.history();
        RingHistory ours = own.history();
        Action byId = theirs.fullRestoreId() > ours.fullRestoreId() ? Action.ADOPT : Action.CORRECT;
        if (theirs.includesFullRestoresOf(ours) || ours.includesFullRestoresOf(theirs)) {
            return byId;
        }
        List<NodeId> common = own.layout().members().stream()
                .map(RingMember::node)
                .filter(node -> owns(own, node) && owns(received, node))
                .toList();
        boolean holdOurs = common.contains(peers.self());
        if (common.contains(from.node())) {
            return holdOurs || isUsedByAny(common, own) ? byId : Action.ADOPT;
        }
        if (common.isEmpty()) {
            return byId;
        }
        return holdOurs ? Action.CORRECT : Action.IGNORE;
    }

    private boolean isUsedByAny(List<NodeId> nodes, RingValue ring) {
        long hash = RingCodec.hash(ring);
        return nodes.stream()
                .flatMap(node -> peers.membership().member(node).stream())
                .anyMatch(view ->
                        view.status() != MemberStatus.DOWN && view.member().ringHash() == hash);
    }

    /** Snapshots may be restored on other machines while the cluster runs on. Only the addresses tell such a clone from the cluster. */
    private boolean mayBeClone(Sender from, RingValue received, RingValue own) {
        if (isAt(own, from.node(), from.endpoint())) {
            return false;
        }
        return owns(own, directory.storeId()) && owns(received, directory.storeId())
                || peers.running()
                        .anyMatch(node -> !node.node().equals(peers.self()) && isAt(own, node.node(), node.endpoint()));
    }

    /** A clone's restore gets no votes from its original. Below feature level 4, a voter may have ended its own restore on the record of an earlier one. */
    private boolean hasVotedForRestoreOf(RingValue received) {
        return accepted.get().filter(ring -> !differInRestore(ring, received)).isPresent();
    }

    /** Empty if a restore has discarded this node's ring. */
    public Optional<SentRing> toSend(RingValue used) {
        return directory.isDiscarded()
                ? Optional.empty()
                : Optional.of(new SentRing(used, directory.isRestorePending()));
    }

    public long hashToAnnounce(EvenRing used) {
        return directory.isDiscarded() ? DISCARDED_HASH : used.hash();
    }

    /** Whether a ring records a restore that neither the ring in use nor another node's snapshot holds. */
    public boolean recordsRestore(RingValue next, RingValue used) {
        return differInRestore(next, used) && !earlierRestores.contains(restoreId(next));
    }

    public void use(RingValue next) {
        excluding = excluding.filter(value -> !followsRecovery(next, value));
        doubted = Optional.empty();
    }

    /**
     * A node that owns nothing may follow a restore in which it had no part, but without its hints. A restored one must have the arcs that it owns.
     * Call it in the turn in which the next ring is stored, because the ring in use is the only evidence of either.
     */
    public void prepareFor(EvenRing next, EvenRing used) {
        if (directory.isRestorePending()) {
            directory.awaitRestoreAfter(
                    restoreId(recordsRestore(next.value(), used.value()) ? used.value() : next.value()));
            restored = restored.or(() -> Optional.of(used));
            if (owns(next.value(), directory.storeId()) && MissedGains.exist(peers.self(), restored.get(), next)) {
                directory.renewId(MissedGains.EXPLANATION);
            }
        } else if (differInRestore(next.value(), used.value()) && !owns(next.value(), peers.self())) {
            directory.noteMissedRestore(next.epoch());
        }
    }

    /** Why this node must serve nothing. */
    public Optional<String> refusal(RingValue used) {
        if (directory.isDiscarded()) {
            return Optional.of(DISCARDED);
        }
        if (excluding.isPresent() || excludesThisNode(used)) {
            return Optional.of(LostDirectories.refusal(excluding.orElse(used)));
        }
        return doubted.filter(node -> directory.isRestorePending()
                        && peers.membership()
                                .member(node)
                                .filter(view -> view.status() == MemberStatus.DOWN)
                                .isEmpty())
                .map(node -> "This node was restored with --all-nodes, and " + node
                        + " holds a later ring. It serves nothing until a majority of the restored voters has recorded the restore."
                        + " Start them. If only this node was to be restored, restore it again without --all-nodes.");
    }

    private boolean excludesThisNode(RingValue ring) {
        return LostDirectories.exclude(ring, directory.storeId(), directory.admittedId());
    }

    private static long restoreId(RingValue ring) {
        return ring.history().fullRestoreId();
    }

    private static boolean differInRestore(RingValue one, RingValue other) {
        return restoreId(one) != restoreId(other);
    }

    private static boolean followsRecovery(RingValue ring, RingValue other) {
        return ring.history().includesRecoveryOf(other.history());
    }

    private static boolean owns(RingValue ring, long storeId) {
        return ring.layout().members().stream().anyMatch(member -> member.storeId() == storeId && member.weight() > 0);
    }

    private static boolean owns(RingValue ring, NodeId node) {
        return ring.layout().member(node).filter(member -> member.weight() > 0).isPresent();
    }

    private static boolean isAt(RingValue ring, NodeId node, Endpoint endpoint) {
        return ring.layout()
                .member(node)
                .map(RingMember::endpoint)
                .filter(endpoint::equals)
                .isPresent();
    }
}
