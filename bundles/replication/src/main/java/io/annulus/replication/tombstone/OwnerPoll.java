package io.annulus.replication.tombstone;

import io.annulus.api.message.ForgetReply;
import io.annulus.api.message.ForgetRequest;
import io.annulus.api.message.ForgetRequest.Tombstone;
import io.annulus.api.message.ReplicaStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.replication.context.Call;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Asks the other owners of tombstones whether they hold them, or tells them to purge them. Owned by the event loop. */
final class OwnerPoll {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final NodeContext node;
    private final long epoch;
    private final Consumer<String> refusals;
    private final boolean asksSelf;

    /**
     * @param asksSelf whether this node is asked too, where it is an owner
     * @param refusals is told why an owner did not take part
     */
    OwnerPoll(NodeContext node, long epoch, boolean asksSelf, Consumer<String> refusals) {
        this.asksSelf = asksSelf;
        this.refusals = refusals;
        this.node = node;
        this.epoch = epoch;
    }

    /** Whether the ring is still the same one, and at rest. Under any other ring nothing that was agreed may be purged. */
    boolean isSettled() {
        RingState state = node.ring().state();
        return epoch != 0
                && node.ring().epoch() == epoch
                && (state.standing() == Standing.OWNER || state.standing() == Standing.CLIENT)
                && state.ring().flatMap(Ring::movement).isEmpty();
    }

    /**
     * Call it only while the ring {@linkplain #isSettled is settled}.
     *
     * @param tombstones at most {@value ForgetRequest#MOST}
     * @param receiver takes those that every other owner holds, or has purged
     */
    void ask(KeyspaceState keyspace, List<Tombstone> tombstones, boolean purges, Consumer<List<Tombstone>> receiver) {
        Map<RingMember, List<Tombstone>> byOwner = new LinkedHashMap<>();
        for (Tombstone tombstone : tombstones) {
            for (RingMember owner :
                    node.ring().place(keyspace, Token.of(tombstone.key())).readers()) {
                if (asksSelf || !node.isSelf(owner)) {
                    byOwner.computeIfAbsent(owner, same -> new ArrayList<>()).add(tombstone);
                }
            }
        }
        Set<Tombstone> lacking = new HashSet<>();
        int[] open = {byOwner.size() + 1};
        Runnable oneEnded = () -> {
            if (--open[0] == 0) {
                receiver.accept(tombstones.stream()
                        .filter(tombstone -> !lacking.contains(tombstone))
                        .toList());
            }
        };
        byOwner.forEach((owner, asked) -> Call.send(
                node,
                owner.node(),
                node.endpointOf(owner),
                TIMEOUT_MILLIS,
                id -> new ForgetRequest(id, epoch, keyspace.wireName(), purges, asked),
                ForgetReply.class,
                reply -> {
                    if (reply.isEmpty() || reply.get().status() != ReplicaStatus.DONE) {
                        refusals.accept(owner.node()
                                + reply.map(answer -> " refuses with " + answer.status())
                                        .orElse(" does not reply") + " for keyspace '" + keyspace.name() + "'");
                    }
                    lacking.addAll(reply.filter(answer -> answer.status() == ReplicaStatus.DONE)
                            .map(answer ->
                                    answer.others().stream().map(asked::get).toList())
                            .orElse(asked));
                    oneEnded.run();
                }));
        oneEnded.run();
    }
}
