package io.annulus.replication.tombstone;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.ForgetRequest.Tombstone;
import io.annulus.api.runtime.Completion;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** This ring's part in a purge that another region leads. Owned by the event loop. */
public record GuestPurge(NodeContext node, HintClearance clearance) {

    /** See {@link io.annulus.spi.region.LinkedKeyspace#tombstones}. */
    public void ask(
            KeyspaceState keyspace,
            long ringEpoch,
            List<Tombstone> tombstones,
            boolean purges,
            Completion<List<Tombstone>> completion) {
        List<String> refusals = new ArrayList<>();
        OwnerPoll owners = new OwnerPoll(node, ringEpoch, true, refusals::add);
        if (!owners.isSettled()) {
            completion.onFailure(new IllegalStateException("its ring is changing"));
            return;
        }
        owners.ask(keyspace, tombstones, purges, held -> {
            if (refusals.isEmpty()) {
                completion.onResult(held);
            } else {
                completion.onFailure(new IllegalStateException(refusals.get(0)));
            }
        });
    }

    /** See {@link io.annulus.spi.region.RegionHost#hintHolders}. */
    public void hintHolders(long sinceNanos, Consumer<Set<NodeId>> receiver) {
        Set<NodeId> missing = clearance.missing(sinceNanos);
        if (missing.isEmpty()) {
            receiver.accept(missing);
        } else {
            clearance.ask(missing, () -> receiver.accept(clearance.missing(sinceNanos)));
        }
    }
}
