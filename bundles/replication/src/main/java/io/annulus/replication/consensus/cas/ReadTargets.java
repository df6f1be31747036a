package io.annulus.replication.consensus.cas;

import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.support.peer.Majority;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Chooses the owners that a linearizable read or a prepare asks first, by the order and the latency estimates of quorum reads. Owned by the event loop. */
record ReadTargets(NodeContext node, Reads reads) {
    /** An owner that was not asked for so long is asked in addition, to measure its latency. */
    private static final long IDLE_NANOS = 100_000_000;

    private static final long LEAST_PATIENCE_NANOS = 2_000_000;
    private static final int PATIENCE_FACTOR = 3;
    /** Always applies to owners whose state lags, because a difference would cost a round of writes. */
    private static final long LONG_PATIENCE_NANOS = 50_000_000;

    /** The owners that are asked only after a time, or once another has refused. */
    record Spare(List<RingMember> owners, long afterNanos) {
        static final Spare NONE = new Spare(List.of(), 0);
    }

    /** The best owner that has the key's data. */
    Optional<RingMember> best(Placement placement) {
        return Arrays.stream(reads.order(placement.readers()))
                .mapToObj(placement.readers()::get)
                .filter(node::isResponsive)
                .findFirst();
    }

    /**
     * While a key moves, the owners that keep it are enough if they are a majority of both sets. A new owner may lack the value, so its reply would turn the
     * read into a write.
     *
     * @param source an owner that must be asked
     * @param isRead false for a prepare, which otherwise asks all owners
     * @param usualNanos before this time, or half the timeout, no further owner is asked for lack of a reply
     */
    Spare spare(Placement placement, Optional<RingMember> source, boolean isRead, long usualNanos, long timeoutNanos) {
        List<ReplicaSet> sets = placement.replicas().write();
        Predicate<RingMember> stays = owner -> isKeeper(placement, owner);
        if (sets.size() == 1 || !Majority.inEach(sets, stays)) {
            return isRead ? beyondMajority(placement, source, Math.min(usualNanos, timeoutNanos / 2)) : Spare.NONE;
        }
        List<RingMember> spare = new ArrayList<>();
        long patience = Math.max(LONG_PATIENCE_NANOS, usualNanos);
        for (RingMember owner : placement.writers()) {
            if (stays.test(owner)
                    || source.map(RingMember::node).filter(owner.node()::equals).isPresent()) {
                patience = Math.max(patience, PATIENCE_FACTOR * reads.times().meanNanos(owner.node()));
            } else if (node.isReachable(owner)) {
                spare.add(owner);
            }
        }
        return new Spare(spare, Math.min(patience, timeoutNanos / 2));
    }

    /** Whether an owner keeps a moving key, and responds. */
    boolean isKeeper(Placement placement, RingMember owner) {
        return node.isResponsive(owner) && placement.staysWith(owner);
    }

    private Spare beyondMajority(Placement placement, Optional<RingMember> source, long leastNanos) {
        long now = node.now();
        List<RingMember> first = new ArrayList<>(placement.writers().size());
        List<RingMember> spare = new ArrayList<>(1);
        long patience = LEAST_PATIENCE_NANOS;
        for (int index : reads.order(placement.writers())) {
            RingMember owner = placement.writers().get(index);
            if (source.filter(owner::equals).isPresent()
                    || !Majority.inEach(placement.replicas().write(), first::contains)) {
                first.add(owner);
                patience = Math.max(patience, PATIENCE_FACTOR * reads.times().expectedNanos(owner.node(), now));
            } else if (reads.isLastResort(owner) || reads.times().idleNanos(owner.node(), now) <= IDLE_NANOS) {
                spare.add(owner);
            }
        }
        patience = spare.stream().allMatch(reads::isLastResort)
                ? LONG_PATIENCE_NANOS
                : Math.min(LONG_PATIENCE_NANOS, patience);
        return new Spare(spare, Math.max(leastNanos, patience));
    }
}
