package io.annulus.replication.hint;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.Custody;
import io.annulus.api.message.WriteRequest;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Durability;
import io.annulus.api.version.Versioning;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Placement;
import io.annulus.support.loop.Steps;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Stores the hints of one record. If this node cannot store a hint, a replica that holds the record does.
 * Otherwise an acknowledged write could stay only on a stand-in for as long as its owner is down, although the
 * other owners are up. Owned by the event loop.
 */
final class MissedOwners {

    private final NodeContext node;
    private final HintStore hints;
    private final Versioning versioning;
    private final String keyspace;
    private final byte[] key;
    private final byte[] record;

    MissedOwners(NodeContext node, HintStore hints, Versioning versioning, String keyspace, byte[] key, byte[] record) {
        this.node = node;
        this.hints = hints;
        this.versioning = versioning;
        this.keyspace = keyspace;
        this.key = key;
        this.record = record;
    }

    /** Leaves a hint for an owner; {@code holders} are replicas that hold the record, the first ones rather. */
    void leave(NodeId owner, List<RingMember> holders) {
        if (owner.equals(node.self())) {
            leaveElsewhere(owner, holders.iterator());
        } else if (hints.hasGivenUp(owner)) {
            hints.noneKept();
        } else {
            keep(owner, Completion.of(durability -> {}, cause -> leaveElsewhere(owner, holders.iterator())));
        }
    }

    private void keep(NodeId owner, Completion<Durability> done) {
        hints.keep(owner, keyspace, key, record, HintLimit.of(versioning), done);
    }

    /** Keeps the record here as a stand-in; told when it has been kept, or refused, for all whom it is for. */
    void standInFor(Custody custody, Completion<Durability> done) {
        if (!custody.ofAll()) {
            keep(custody.owner(), done);
            return;
        }
        Optional<Placement> placement = node.keyspaces().findOnWire(keyspace).flatMap(known -> node.ring()
                .placeAgain(known, Token.of(key)));
        if (placement.isEmpty()) {
            done.onFailure(new IllegalStateException("This node does not know the owners of the key."));
            return;
        }
        List<NodeId> others = placement.get().writers().stream()
                .map(RingMember::node)
                .filter(other -> !other.equals(custody.owner()))
                .toList();
        new StandIn(done).start(custody.owner(), others);
    }

    /** A record on its way to the disk for several owners. */
    private final class StandIn {

        private final Completion<Durability> done;
        private Optional<Durability> kept = Optional.empty();
        private boolean failed;

        /** Whether some owner may get the record: then nothing is a refusal, which would mean that none does. */
        private boolean begun;

        StandIn(Completion<Durability> done) {
            this.done = done;
        }

        void start(NodeId first, List<NodeId> others) {
            Steps appends = new Steps();
            keepFor(first, appends.add(durability -> kept = Optional.of(durability)));
            begun = !failed;
            for (int i = 0; i < others.size() && !failed; i++) {
                keepFor(others.get(i), appends.add(durability -> {}));
            }
            appends.then(() -> done.onResult(kept.orElseThrow()));
        }

        /** A failure is reported without waiting for the other hints, and leaves its step open. */
        private void keepFor(NodeId owner, Completion<Durability> step) {
            keep(owner, Completion.of(step::onResult, this::failed));
        }

        /** What fails at once is taken for a refusal. */
        void failed(Throwable cause) {
            if (failed) {
                return;
            }
            failed = true;
            if (begun) {
                IllegalStateException inPart =
                        new IllegalStateException("Hints were stored for only some of the owners.", cause);
                node.loop().execute(() -> done.onFailure(inPart));
            } else {
                done.onFailure(cause);
            }
        }
    }

    private void leaveElsewhere(NodeId owner, Iterator<RingMember> holders) {
        if (node.isClosed() || !holders.hasNext()) {
            hints.noneKept();
            return;
        }
        RingMember holder = holders.next();
        if (holder.node().equals(owner) || node.isSelf(holder)) {
            leaveElsewhere(owner, holders);
            return;
        }
        new RecordDelivery(node, holder.node(), status -> {
                    if (!status.isDone()) {
                        leaveElsewhere(owner, holders);
                    }
                })
                .start(
                        node.endpointOf(holder),
                        id -> new WriteRequest(
                                id,
                                node.ring().epoch(),
                                keyspace,
                                Optional.of(new Custody(owner, false)),
                                key,
                                record));
    }
}
