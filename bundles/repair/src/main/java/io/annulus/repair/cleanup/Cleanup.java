package io.annulus.repair.cleanup;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.Ownership;
import io.annulus.repair.sync.TransferRanges;
import io.annulus.spi.message.HandoverReply;
import io.annulus.spi.metadata.SettledArcs;
import io.annulus.spi.repair.RangeDrop;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.loop.Steps;
import io.annulus.support.peer.PendingRequests;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One attempt to drop the leftover arcs of a keyspace. It outlasts only votes that {@linkplain SettledArcs#areUnchangedIn change nothing} for it.
 * The order is what makes it safe:
 *
 * <ol>
 *   <li>The drop is prepared. It can never remove a record that arrives later, as from a coordinator with a newer ring.
 *   <li>Every owner of an arc copies from this node what it lacks, and confirms that under such a ring. That saves a write which
 *       only this node acknowledged. And if the arc is already moving back, the copy for that movement will find it all.
 *   <li>The confirmed arcs are dropped, in the same turn of the loop as the check that the ring is still unchanged.
 * </ol>
 *
 * <p>Owned by the event loop.
 */
final class Cleanup {

    /** After so long it drops what is confirmed, so that space comes back in steps and a restart loses little work. */
    private static final long BATCH_NANOS = 600_000_000_000L;

    private enum Phase {
        /** It looks for arcs with leftovers. */
        SEARCHING,
        /** It waits for the storage to prepare the drop. */
        PREPARING,
        /** The drop is prepared, and it waits for its turn. */
        WAITING,
        /** The owners copy what they lack. */
        HANDING_OVER,
        /** It has ended, or was closed. */
        OVER,
    }

    private final RepairEnvironment environment;
    private final PendingRequests<HandoverReply> requests;
    private final Ring ring;
    private final KeyspaceSettings keyspace;
    private final boolean isServed;
    private final boolean isSmall;
    private final Consumer<Cleanup> changed;
    private final Deque<KeyspaceRange> todo = new ArrayDeque<>();
    private final List<KeyspaceRange> confirmed = new ArrayList<>();
    private final List<Handover> handovers = new ArrayList<>();
    private final Set<NodeId> failed = new TreeSet<>();
    private Phase phase = Phase.SEARCHING;
    private Optional<RangeDrop> drop = Optional.empty();
    private List<KeyspaceRange> dropped = List.of();
    private long beganNanos;
    private int found;
    private String problem = "";

    /**
     * @param isSmall whether the table is so small that all its arcs are handed over in one step
     * @param changed is told when it {@linkplain #isWaiting waits} and when it has ended, unless it is closed before
     */
    Cleanup(
            RepairEnvironment environment,
            PendingRequests<HandoverReply> requests,
            Ring ring,
            KeyspaceSettings keyspace,
            boolean isServed,
            boolean isSmall,
            Consumer<Cleanup> changed) {
        this.environment = environment;
        this.requests = requests;
        this.ring = ring;
        this.keyspace = keyspace;
        this.isServed = isServed;
        this.isSmall = isSmall;
        this.changed = changed;
    }

    /** @param foreign the ranges that this node does not own */
    void start(List<KeyspaceRange> foreign) {
        new LeftoverSearch(environment, ring.finestArcBits(), foreign, Completion.of(this::prepare, this::fail))
                .start();
    }

    void close() {
        phase = Phase.OVER;
        handovers.forEach(Handover::close);
        drop.ifPresent(RangeDrop::cancel);
        drop = Optional.empty();
    }

    String keyspace() {
        return keyspace.name();
    }

    KeyspaceSettings settings() {
        return keyspace;
    }

    boolean isServed() {
        return isServed;
    }

    boolean isWaiting() {
        return phase == Phase.WAITING;
    }

    boolean isHandingOver() {
        return phase == Phase.HANDING_OVER;
    }

    /** Whether the ring and this node's place in it are still the same. */
    boolean isCurrent() {
        return environment.mayHandOverSince(ring);
    }

    /** Arcs with leftovers that it has not dropped. */
    int pending() {
        return found - dropped.size();
    }

    List<KeyspaceRange> dropped() {
        return dropped;
    }

    /** Why some arcs were not dropped; empty when all were. */
    String problem() {
        return problem;
    }

    private void prepare(List<KeyspaceRange> leftovers) {
        if (phase != Phase.SEARCHING) {
            return;
        }
        found = leftovers.size();
        if (found > 0 && !isServed) {
            problem = "They are kept, because " + RingKeyspaces.notServed(keyspace.name()) + ".";
        } else {
            leftovers.stream().filter(this::mayBeHandedOver).forEach(todo::add);
        }
        if (todo.isEmpty()) {
            end();
            return;
        }
        phase = Phase.PREPARING;
        environment.integrity().prepareDrop(keyspace.name(), Completion.of(this::prepared, this::fail));
    }

    private void prepared(RangeDrop ready) {
        if (phase != Phase.PREPARING) {
            ready.cancel();
            return;
        }
        drop = Optional.of(ready);
        phase = Phase.WAITING;
        changed.accept(this);
    }

    /** Gives it its turn. */
    void handOver() {
        phase = Phase.HANDING_OVER;
        beganNanos = environment.now();
        handOverNext();
    }

    private void handOverNext() {
        handovers.clear();
        todo.removeIf(arc -> !mayBeHandedOver(arc));
        if (todo.isEmpty() || !confirmed.isEmpty() && environment.now() - beganNanos > BATCH_NANOS) {
            commit();
            return;
        }
        List<KeyspaceRange> arcs = Stream.generate(todo::remove)
                .limit(isSmall || isStopping() ? todo.size() : 1)
                .toList();
        Steps owners = new Steps();
        rangesByOwner(arcs).forEach((owner, ranges) -> handOver(owner, ranges, owners.add()));
        owners.then(() -> {
            arcs.stream()
                    .filter(arc -> ownersOf(arc).stream().noneMatch(any -> failed.contains(any.node())))
                    .forEach(confirmed::add);
            handOverNext();
        });
    }

    private boolean isStopping() {
        return environment.isStopping(
                environment.self(), environment.membership().self().storeId());
    }

    /**
     * Each range costs round trips, so an owner gets one for all its arcs, with {@linkplain TransferRanges gaps}. An owner of the last release
     * knows no gaps, so below level 5 arcs are joined only if it has those in between, and this node has none.
     */
    private Map<RingMember, Deque<KeyspaceRange>> rangesByOwner(List<KeyspaceRange> arcs) {
        boolean mayHaveGaps = ring.featureLevel() >= FeatureLevel.FIFTH && TransferRanges.isDefined(ring, keyspace);
        Map<RingMember, Deque<KeyspaceRange>> byOwner = new LinkedHashMap<>();
        for (KeyspaceRange arc : arcs) {
            for (RingMember owner : ownersOf(arc)) {
                Deque<KeyspaceRange> ranges = byOwner.computeIfAbsent(owner, any -> new ArrayDeque<>());
                boolean isJoined = !ranges.isEmpty()
                        && Movement.of(ring).isEmpty()
                        && (mayHaveGaps
                                || isStopping()
                                        && Ownership.keeps(
                                                ring,
                                                owner.node(),
                                                keyspace,
                                                ranges.getLast().last(),
                                                arc.first()));
                ranges.add(
                        isJoined
                                ? new KeyspaceRange(
                                        keyspace.name(), ranges.removeLast().first(), arc.last())
                                : arc);
            }
        }
        return byOwner;
    }

    private void handOver(RingMember owner, Deque<KeyspaceRange> ranges, Runnable done) {
        Handover handover = new Handover(environment, requests, owner, ranges.remove(), ring, failure -> {
            failure.ifPresent(why -> waitFor(owner, why));
            if (failure.isPresent() || ranges.isEmpty()) {
                done.run();
            } else {
                handOver(owner, ranges, done);
            }
        });
        handovers.add(handover);
        handover.start();
    }

    private void commit() {
        if (!confirmed.isEmpty() && isCurrent()) {
            RangeDrop ready = drop.orElseThrow();
            drop = Optional.empty();
            dropped = List.copyOf(confirmed);
            // If the drop does not become durable, the next start finds the leftovers again.
            ready.commit(dropped, Completion.of(count -> {}, failure -> {}));
        }
        end();
    }

    private boolean mayBeHandedOver(KeyspaceRange arc) {
        if (!new SettledArcs(ring).include(arc.first(), keyspace)) {
            problem = "They are kept until the job that moves them has ended.";
            return false;
        }
        List<RingMember> owners = ownersOf(arc);
        owners.stream().filter(owner -> !environment.isReachable(owner)).forEach(owner -> waitFor(owner, "is down"));
        return owners.stream().noneMatch(owner -> failed.contains(owner.node()));
    }

    private void waitFor(RingMember owner, String why) {
        if (failed.add(owner.node())) {
            problem = "They are kept until every owner confirms that it has all their data of keyspace '"
                    + keyspace.name() + "', but " + owner.node() + " " + why + ".";
        }
    }

    private List<RingMember> ownersOf(KeyspaceRange arc) {
        return ring.replicas(arc.first(), keyspace).read().list().owners();
    }

    private void fail(Throwable cause) {
        if (phase != Phase.OVER) {
            problem = "The storage of keyspace '" + keyspace.name() + "' failed: " + cause.getMessage();
            end();
        }
    }

    private void end() {
        close();
        changed.accept(this);
    }
}
