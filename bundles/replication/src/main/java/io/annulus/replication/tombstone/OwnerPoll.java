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
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.support.peer.Gather;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Asks the other owners of tombstones whether they hold them, or tells them to purge them. Owned by the event loop.
 *
 * @param asksSelf whether this node is asked too, where it is an owner
 * @param refusals is told why an owner did not take part
 */
record OwnerPoll(NodeContext node, long epoch, boolean asksSelf, Consumer<String> refusals) {
    private static final int TIMEOUT_MILLIS = 5_000;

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
        BiConsumer<RingMember, Consumer<List<Tombstone>>> ask = (owner, lacking) -> node.ask(
                owner,
                TIMEOUT_MILLIS,
                id -> new ForgetRequest(id, epoch, keyspace.wireName(), purges, byOwner.get(owner)),
                ForgetReply.class,
                reply -> lacking.accept(lacking(keyspace, owner, byOwner.get(owner), reply)));
        new Gather<>(byOwner.keySet(), ask).start(results -> {
            Set<Tombstone> lacking = new HashSet<>();
            results.values().forEach(lacking::addAll);
            receiver.accept(
                    tombstones.stream().filter(Predicate.not(lacking::contains)).toList());
        });
    }

    private List<Tombstone> lacking(
            KeyspaceState keyspace, RingMember owner, List<Tombstone> asked, Optional<ForgetReply> reply) {
        if (reply.isPresent() && reply.get().status() == ReplicaStatus.DONE) {
            return reply.get().others().stream().map(asked::get).toList();
        }
        String why = reply.map(answer -> " refuses with " + answer.status()).orElse(" does not reply");
        refusals.accept(owner.node() + why + " for keyspace '" + keyspace.name() + "'");
        return asked;
    }
}
