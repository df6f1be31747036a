package io.annulus.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.directory.SystemKey;
import io.annulus.spi.directory.SystemValue;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.StoreRing;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.SystemStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells the keys whose every purge has waited for this data directory from those of which it may hold leftovers. A node becomes an owner
 * only by streaming, and sweeps its leftovers before that, so the ring and the last sweep are all that it must know. Owned by the event loop.
 *
 * <p>Value {@code swept} of the system store, UTF-8: the epoch of a movement, and one line for each keyspace that was swept for it.
 */
public final class PurgeCoverage {
    private static final SystemKey<Swept> KEY =
            new SystemKey<>("swept", new Swept(0, Set.of()), Swept::decode, Swept::encode);

    private final NodeContext node;

    /** A keyspace counts only when it is stored, because a second sweep could remove votes that were cast after the first. */
    private final SystemValue<Swept> swept;

    private final List<Ended> unwritten = new ArrayList<>();

    private record Ended(String keyspace, long movement, Completion<String> completion) {}

    private record Swept(long movement, Set<String> keyspaces) {
        static Swept decode(byte[] value) {
            List<String> lines = new String(value, UTF_8).lines().toList();
            return new Swept(Long.parseLong(lines.get(0)), new TreeSet<>(lines.subList(1, lines.size())));
        }

        byte[] encode() {
            return (movement + "\n" + String.join("\n", keyspaces)).getBytes(UTF_8);
        }

        Swept with(long otherMovement, String keyspace) {
            Set<String> all = new TreeSet<>(otherMovement == movement ? keyspaces : Set.of());
            all.add(keyspace);
            return new Swept(otherMovement, all);
        }
    }

    PurgeCoverage(NodeContext node, SystemStore system) {
        this.node = node;
        this.swept = KEY.open(system, this::write);
    }

    /** Whether, by this node's ring, no value in its record of a token can have been deleted and purged. */
    public boolean covers(KeyspaceState keyspace, Token token) {
        RingState state = node.ring().state();
        boolean isOwner = state.standing() == Standing.OWNER;
        Optional<Ring> usable = state.ring().filter(ring -> ring.owningMembers() > 0);
        if (usable.isEmpty() || !isOwner && state.standing() != Standing.JOINING) {
            return false;
        }
        Ring ring = usable.get();
        Replicas replicas = ring.replicas(token, keyspace.settings());
        if (isOwner && replicas.write().get(0).isOwner(node.self())) {
            return true;
        }
        return replicas.takesWrites(node.self())
                && (isSwept(keyspace.name(), StoreRing.of(ring).movementEpoch())
                        || Movement.of(ring)
                                .filter(movement -> movement.phase() == Movement.Phase.SWITCHED)
                                .isPresent());
    }

    public boolean isSwept(String keyspace, long movement) {
        return swept.synced().movement() == movement
                && swept.synced().keyspaces().contains(keyspace);
    }

    /** Stores that the sweep of a keyspace has ended. Those that end during a write share the next one. */
    public void swept(String keyspace, long movement, Completion<String> completion) {
        unwritten.add(new Ended(keyspace, movement, completion));
        write();
    }

    /** After the node has closed, a write could overwrite what its next instance has stored. */
    private void write() {
        if (unwritten.isEmpty() || swept.isWriting() || node.isClosed()) {
            return;
        }
        List<Ended> taken = List.copyOf(unwritten);
        unwritten.clear();
        Swept next = swept.current();
        for (Ended ended : taken) {
            next = next.with(ended.movement(), ended.keyspace());
        }
        swept.store(
                next,
                Completion.of(
                        name -> taken.forEach(ended -> ended.completion().onResult(ended.keyspace())),
                        cause -> taken.forEach(ended -> ended.completion().onFailure(cause))));
    }
}
