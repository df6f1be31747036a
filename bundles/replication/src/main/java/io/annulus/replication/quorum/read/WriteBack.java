package io.annulus.replication.quorum.read;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.RingInUse;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.support.loop.Backoff;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Brings the result of an atomic or default read to owners. A full owner takes it into its disk reserve only if the others cannot form a majority,
 * because values there leave less room for deletes. It ends when its link is closed. Owned by the event loop.
 */
final class WriteBack {
    /** Owners that stay silent for this part of the read's timeout are not relied on. */
    private static final int PATIENCE_PARTS = 4;

    /** After a restart, an owner's acknowledgements count only once a witness has recorded its start. */
    private static final Backoff UNTIL_ADMITTED = new Backoff(RingInUse.REFUSAL_PAUSE_MILLIS, 1_000);

    private final NodeContext node;
    private final ReplicaLink link;
    private final byte[] record;
    private final BiConsumer<RingMember, ReplicaStatus> receiver;
    private final Set<NodeId> mayHold = new HashSet<>();
    private final List<RingMember> full = new ArrayList<>();

    WriteBack(NodeContext node, ReplicaLink link, byte[] record, BiConsumer<RingMember, ReplicaStatus> receiver) {
        this.node = node;
        this.link = link;
        this.record = record;
        this.receiver = receiver;
        link.placement().writers().stream().filter(node::isReachable).forEach(owner -> mayHold.add(owner.node()));
    }

    void sendTo(RingMember owner) {
        sendTo(owner, false, 0);
    }

    private void sendTo(RingMember owner, boolean mayUseReserve, int retries) {
        link.writeBack(
                owner,
                record,
                mayUseReserve,
                status -> onReply(owner, status, mayUseReserve, retries),
                mayUseReserve ? () -> receiver.accept(owner, ReplicaStatus.OVERLOADED) : () -> onFull(owner));
    }

    private void onReply(RingMember owner, ReplicaStatus status, boolean mayUseReserve, int retries) {
        if (status == ReplicaStatus.WRONG_EPOCH) {
            node.after(RingInUse.REFUSAL_PAUSE_MILLIS, () -> sendTo(owner, mayUseReserve, retries));
        } else if (status == ReplicaStatus.NOT_ADMITTED) {
            node.after(UNTIL_ADMITTED.millis(retries), () -> sendTo(owner, mayUseReserve, retries + 1));
        }
        receiver.accept(owner, status);
    }

    private void onFull(RingMember owner) {
        full.add(owner);
        mayHold.remove(owner.node());
        if (link.placement().isMajority(mayHold)) {
            node.after(link.command().timeoutMillis() / PATIENCE_PARTS, this::useReserve);
        } else {
            useReserve();
        }
    }

    private void useReserve() {
        while (!full.isEmpty()) {
            sendTo(full.remove(0), true, 0);
        }
    }
}
