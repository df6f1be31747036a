package io.annulus.replication.admin.health;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.health.Owners;
import io.annulus.spi.health.Quorums;
import io.annulus.spi.message.ReadReply;
import io.annulus.spi.message.ReadRequest;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.loop.Backoff;
import io.annulus.support.peer.RingView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Asks owners of one keyspace for a digest until each has answered, and again after it was down or has restarted. In a steady cluster it sends
 * nothing and has no timer. Owned by the event loop, except where noted.
 */
final class KeyspaceProbe {

    /** Only the owners of these keys are asked, so a large cluster opens no stream to every member. The others count as gossip says. */
    private static final int SAMPLED_KEYS = 32;

    private static final int REPLY_MILLIS = 1_000;
    private static final Backoff PAUSE = new Backoff(20, 500);

    /** A member that starts, or opens a new keyspace, answers sooner. Readiness must not flap for that. */
    private static final long TOLERATED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** How long a quorum for most keys waits for the members that start together with it. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** What is known of one incarnation of an owner. */
    private static final class Owner {
        private final long sinceNanos;
        private boolean isAsked;
        private boolean serves;
        private boolean isAdmitted;

        Owner(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private final NodeContext node;
    private final String name;
    private final Semaphore places;
    private final Map<NodeId, Owner> owners = new LinkedHashMap<>();
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();

    private OptionalLong mostReachableSince = OptionalLong.empty();
    private Cancellable timer = () -> {};
    private int rounds;

    /** Written on the event loop, read by any thread. */
    private volatile Set<NodeId> notServing = Set.of();

    /** @param places one for each request that the node's probes may still send */
    KeyspaceProbe(NodeContext node, String name, Semaphore places) {
        this.node = node;
        this.name = name;
        this.places = places;
    }

    /** Any thread. */
    Set<NodeId> notServing() {
        return notServing;
    }

    /** Earlier answers do not count, because they may be of an earlier keyspace of this name. */
    void awaitQuorum(CompletableFuture<Boolean> reached) {
        owners.values().removeIf(owner -> owner.serves);
        mostReachableSince = OptionalLong.empty();
        waiting.add(reached);
        wake();
    }

    /** A member went down, came up or has restarted. */
    void forget(NodeId member) {
        owners.remove(member);
        wake();
    }

    void wake() {
        rounds = 0;
        lookIn(0);
    }

    void end() {
        timer.cancel();
        tell(false);
    }

    private void lookIn(long millis) {
        timer.cancel();
        timer = node.after(millis, this::look);
    }

    private void look() {
        waiting.removeIf(CompletableFuture::isDone);
        if (node.isClosed() || node.keyspaces().configured(name).isEmpty()) {
            notServing = Set.of();
            end();
            return;
        }
        Optional<KeyspaceState> keyspace = node.keyspaces().find(name);
        Optional<Ring> ring = RingView.serving(node.ring().state());
        if (keyspace.isEmpty() || ring.isEmpty()) {
            // Others are likely in the same state, which readiness already reports for this node.
            owners.clear();
            notServing = Set.of();
            rounds = 0;
            lookIn(PAUSE.millis(2));
            return;
        }
        Map<RingMember, byte[]> sample = sample(ring.get(), keyspace.get().settings());
        owners.keySet().retainAll(sample.keySet().stream().map(RingMember::node).collect(Collectors.toSet()));
        sample.keySet().forEach(member -> owners.computeIfAbsent(member.node(), any -> new Owner(node.now())));
        notServing = those(owner -> !owner.serves && node.now() - owner.sinceNanos >= TOLERATED_NANOS);
        if (!waiting.isEmpty() && hasQuorum(ring.get(), keyspace.get().settings())) {
            tell(true);
        }
        sample.forEach((member, key) -> ask(member, keyspace.get(), key));
        if (!waiting.isEmpty() || !those(owner -> !owner.serves).isEmpty()) {
            lookIn(PAUSE.millis(rounds++));
        }
    }

    /** Owners that are not marked down, each with a key that it owns. */
    private Map<RingMember, byte[]> sample(Ring ring, KeyspaceSettings settings) {
        Map<RingMember, byte[]> keys = new LinkedHashMap<>();
        for (int i = 0; i < SAMPLED_KEYS && keys.size() < ring.owningMembers(); i++) {
            byte[] key = {(byte) i};
            ring.replicas(Token.of(key), settings).read().list().owners().forEach(own -> keys.putIfAbsent(own, key));
        }
        keys.keySet().removeIf(member -> node.isDown(member.node()));
        return keys;
    }

    /** All keys have a quorum of admitted owners, or as many as readiness needs have had a quorum for a while. */
    private boolean hasQuorum(Ring ring, KeyspaceSettings settings) {
        Owners gossiped = Owners.of(ring, node.membership().members());
        if (Quorums.missing(ring, settings, gossiped.withDown(those(owner -> !owner.serves))) > Quorums.MOST_MISSING) {
            mostReachableSince = OptionalLong.empty();
            return false;
        }
        mostReachableSince = OptionalLong.of(mostReachableSince.orElse(node.now()));
        return node.now() - mostReachableSince.getAsLong() >= PATIENCE_NANOS
                || Quorums.missing(ring, settings, gossiped.withDown(those(owner -> !owner.isAdmitted))) == 0;
    }

    private void ask(RingMember member, KeyspaceState keyspace, byte[] key) {
        Owner owner = owners.get(member.node());
        boolean isKnown = waiting.isEmpty() ? owner.serves : owner.isAdmitted;
        if (isKnown || owner.isAsked || !places.tryAcquire()) {
            return;
        }
        owner.isAsked = true;
        node.ask(
                member,
                REPLY_MILLIS,
                id -> new ReadRequest(id, node.ring().epoch(), keyspace.wireName(), true, key),
                ReadReply.class,
                reply -> {
                    places.release();
                    owner.isAsked = false;
                    reply.ifPresent(it -> onReply(owner, node.learnIfRefused(member, it.status())));
                });
    }

    private void onReply(Owner owner, ReplicaStatus status) {
        boolean hadServed = owner.serves;
        owner.serves = status != ReplicaStatus.UNKNOWN_KEYSPACE && status != ReplicaStatus.WRONG_EPOCH;
        owner.isAdmitted = status.isDone() && status != ReplicaStatus.NOT_ADMITTED;
        if (owner.serves && !hadServed) {
            wake();
        }
    }

    private Set<NodeId> those(Predicate<Owner> condition) {
        return owners.keySet().stream()
                .filter(member -> condition.test(owners.get(member)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private void tell(boolean isReached) {
        List<CompletableFuture<Boolean>> all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(reached -> reached.complete(isReached));
    }
}
