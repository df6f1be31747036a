package io.annulus.replication.purge.tombstone;

import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.context.ClusterPoll;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.replica.PurgeHorizon;
import io.annulus.spi.message.HintCheckReply;
import io.annulus.spi.message.HintCheckRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Finds out since when no node has held a hint. Nodes are asked one by one until each has said that it stores none; they need not be
 * free of hints at the same moment. Owned by the event loop.
 */
final class HintClearance {
    private static final int TIMEOUT_MILLIS = 1_000;

    private final NodeContext node;
    private final BooleanSupplier mayHoldHints;

    private final PurgeHorizon horizon;

    /** When each node was asked the last time that it had no hints. */
    private final Map<NodeId, Long> clearNanos = new HashMap<>();

    HintClearance(NodeContext node, BooleanSupplier mayHoldHints, PurgeHorizon horizon) {
        this.horizon = horizon;
        this.node = node;
        this.mayHoldHints = mayHoldHints;
    }

    /** The nodes that have not been free of hints at or after a time. */
    Set<NodeId> missing(long nanos) {
        Set<NodeId> missing = node.hintHolders();
        clearNanos
                .keySet()
                .removeIf(holder -> !missing.contains(holder)
                        && node.membership().member(holder).isEmpty());
        missing.removeIf(holder -> clearNanos.containsKey(holder) && clearNanos.get(holder) - nanos >= 0);
        return missing;
    }

    /** Asks some nodes. While one of them is down nobody is asked, because no answer could help. */
    void ask(Set<NodeId> holders, Runnable ended) {
        long now = node.now();
        if (holders.stream().anyMatch(holder -> !holder.equals(node.self()) && node.isDown(holder))) {
            ended.run();
            return;
        }
        if (holders.contains(node.self()) && !mayHoldHints.getAsBoolean()) {
            clearNanos.put(node.self(), now);
        }
        new ClusterPoll<>(node, holders, HintCheckReply.class, id -> new HintCheckRequest(id, 0))
                .accepting(reply -> !reply.mayHoldHints())
                .skipping(holder -> holder.equals(node.self())
                        || node.membership()
                                .member(holder)
                                .filter(this::knowsItsArcs)
                                .isEmpty())
                .onAccepted((holder, reply) -> clearNanos.put(holder, now))
                .once(TIMEOUT_MILLIS, missing -> ended.run());
    }

    /**
     * Makes sure that no hint which a tombstone of this time or earlier replaced is replayed after another quiet time.
     *
     * @param receiver gets false if no majority replied
     */
    void bypass(long tombstoneMillis, Consumer<Boolean> receiver) {
        horizon.announce(tombstoneMillis, receiver);
    }

    /** From when the tombstones of a time need not wait for hints. Empty without a {@link #bypass}, or if the members have changed too much since. */
    OptionalLong bypassedNanos(long tombstoneMillis) {
        return horizon.inForceNanos(horizon.covering(tombstoneMillis));
    }

    /** A former owner without which a job has ended can still make new hints of old values. */
    private boolean knowsItsArcs(MemberView holder) {
        return node.ring()
                .current()
                .filter(ring -> ring.settledEpoch() > 0 && holder.member().ringEpoch() < ring.epoch())
                .isEmpty();
    }
}
