package io.annulus.replication.admin.health;

import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Routes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;

/**
 * Finds out which members serve a keyspace. Gossip cannot tell, because it marks a member up before its request path runs and its tables are
 * open. A keyspace gets its {@link KeyspaceProbe} only when somebody asks about it. Owned by the event loop, except where noted.
 */
public final class ServingMembers {

    /** Further probes wait for their next round. */
    private static final int MOST_IN_FLIGHT = 512;

    private final NodeContext node;
    private final Semaphore places = new Semaphore(MOST_IN_FLIGHT);

    /** The generation of each member that is not marked down. */
    private final Map<NodeId, Long> running = new HashMap<>();

    /** Written on the event loop, read by any thread. */
    private final Map<String, KeyspaceProbe> probes = new ConcurrentSkipListMap<>();

    private int pruneAt;

    public ServingMembers(NodeContext node) {
        this.node = node;
    }

    public void register(Routes routes) {
        node.membership().members().forEach(this::onMember);
        routes.add(node.membership().listen(this::onMember));
        routes.add(() -> probes.values().forEach(KeyspaceProbe::end));
    }

    /** The members that are up, but have not answered for a while. Any thread. */
    public Set<NodeId> notServing(String keyspace) {
        KeyspaceProbe probe = probes.get(keyspace);
        if (probe == null) {
            // If the queue is full, the next question starts it.
            node.loop().tryExecute(() -> probeOf(keyspace));
            return Set.of();
        }
        return probe.notServing();
    }

    /** Completes on the event loop: with true once the keyspace has a quorum, and with false if it is closed first. Any thread. */
    public CompletableFuture<Boolean> awaitQuorum(String keyspace) {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        node.loop()
                .execute(() -> probeOf(keyspace)
                        .ifPresentOrElse(probe -> probe.awaitQuorum(reached), () -> reached.complete(false)));
        return reached;
    }

    private Optional<KeyspaceProbe> probeOf(String keyspace) {
        if (node.isClosed() || node.keyspaces().configured(keyspace).isEmpty()) {
            return Optional.empty();
        }
        if (!probes.containsKey(keyspace)) {
            prune();
            KeyspaceProbe probe = new KeyspaceProbe(node, keyspace, places);
            probes.put(keyspace, probe);
            probe.wake();
        }
        return Optional.of(probes.get(keyspace));
    }

    /** Drops the probes of closed keyspaces whenever the number of probes has doubled. */
    private void prune() {
        if (probes.size() >= pruneAt) {
            List.copyOf(probes.keySet()).stream()
                    .filter(name -> node.keyspaces().configured(name).isEmpty())
                    .forEach(name -> probes.remove(name).end());
            pruneAt = 2 * probes.size() + 1;
        }
    }

    private void onMember(MemberView view) {
        NodeId member = view.member().node();
        Long before = view.status() == MemberStatus.DOWN
                ? running.remove(member)
                : running.put(member, view.member().generation());
        if (!Objects.equals(before, running.get(member))) {
            probes.values().forEach(probe -> probe.forget(member));
        }
    }
}
