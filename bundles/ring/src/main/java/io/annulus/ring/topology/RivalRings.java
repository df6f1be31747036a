package io.annulus.ring.topology;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.ring.service.RingFormation;
import io.annulus.ring.state.DisposalSteps;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.metadata.Holders;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Sender;
import io.annulus.support.peer.ClockRates;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Leaves one ring behind the seeds of disposable nodes. A restarted node withholds its ring until it has asked the listed instances, and a node
 * that meets a ring with precedence withholds its own for good. See "One name, one ring" in docs/design/disposable.md. Owned by the event loop.
 */
final class RivalRings {
    private enum State {
        /** The node has restarted, and does not know yet whether another ring has taken the place of its own. */
        ASKING,
        SERVING,
        STOOD_DOWN
    }

    /** The rounds in which the instances must answer, or appear in gossip. */
    private static final int QUIET_ROUNDS = 3;

    /** Above the other hashes that have a meaning in gossip. */
    private static final long STOOD_DOWN_MARK = 3;

    /** Above every precedence, so that a restarted node waits until the leases of a ring that has stood down have run out. */
    private static final long LEASES_MARK = Long.MAX_VALUE;

    private static final int MOST_ASKED = 16;
    private static final int MOST_NAMED = 5;
    private static final String ASKING = "This node has restarted, and asks the seeds whether its ring was replaced.";

    /** Every node of two rings must come to the same result. */
    private static final Comparator<RingValue> PRECEDENCE = Comparator.comparing(DisposalSteps::hasLastingOwner)
            .thenComparing(RivalRings::startOf)
            .thenComparingLong(RingValue::origin);

    private final RingPeers peers;
    private final RingFormation formation;
    private final ListedInstances instances;

    /** The directories whose ring has arrived while this node was asking, and has decided nothing. */
    private final Set<Long> heard = new HashSet<>();

    private Cancellable listening = () -> {};
    private State state = State.SERVING;
    private Optional<String> obstacle = Optional.empty();
    private boolean wasListed;

    /** What the node gossips while it asks. It rises with the ring's precedence. */
    private long mark;

    /** The rounds since {@link #wasListed} changed. */
    private int rounds;

    /** The rounds for which a lease of this node's ring may still be valid, after it has stood down. */
    private long leaseRounds;

    RivalRings(RingFormation formation) {
        this.peers = formation.peers();
        this.formation = formation;
        instances = new ListedInstances(peers);
    }

    /** Call it on a disposable node, before the formation starts. */
    void start() {
        formation.onStored(stored -> {
            if (!DisposalSteps.hasLastingOwner(stored)) {
                state = State.ASKING;
                mark = STOOD_DOWN_MARK + 1 + startOf(stored).toEpochMilli();
                listening = peers.membership().listen(this::onMember);
                formation.withhold(ASKING, mark);
            }
        });
        formation.onReceived(this::onRing);
    }

    void close() {
        listening.cancel();
    }

    boolean isAsking() {
        return state == State.ASKING;
    }

    /** Present while the node serves nothing and may need an operator. */
    Optional<String> obstacle() {
        return obstacle;
    }

    /** Call it once a second. */
    void round(EvenRing ring) {
        if (leaseRounds > 0 && --leaseRounds == 0) {
            withhold(obstacle.orElseThrow());
        }
        if (state == State.STOOD_DOWN || state == State.SERVING && DisposalSteps.hasLastingOwner(ring.value())) {
            return;
        }
        List<Endpoint> strangers = peers.running()
                .filter(node -> mayOwnAnother(node, ring) && !heard.contains(node.storeId()))
                .map(Member::endpoint)
                .toList();
        if (state == State.ASKING) {
            ask(ring, strangers);
        } else if (!strangers.isEmpty()) {
            instances.lookUp(strangers);
            strangers.stream().filter(instances::lists).limit(MOST_ASKED).forEach(formation::askForAny);
        }
    }

    /** A node that has not loaded its ring yet gossips the hash 0. */
    private boolean mayOwnAnother(Member node, EvenRing ring) {
        boolean hasOther = node.ringEpoch() > 0
                ? node.ringHash() != ring.hash()
                : state == State.ASKING && (node.ringHash() == 0 || node.ringHash() > mark);
        return hasOther
                && node.weight() > 0
                && !node.node().equals(peers.self())
                && !new Disposables(ring.agreed()).include(node.storeId());
    }

    /** The ring's own members are not awaited, or a cluster could not restart without one of them. */
    private void ask(EvenRing ring, List<Endpoint> strangers) {
        List<Endpoint> known = Stream.concat(
                        peers.running().map(Member::endpoint),
                        DisposalSteps.named(ring.value()).map(RingMember::endpoint))
                .toList();
        instances.lookUp(known);
        List<Endpoint> awaited = Stream.concat(
                        instances.otherThan(known).stream(), strangers.stream().filter(instances::lists))
                .toList();
        Stream.concat(
                        awaited.stream(),
                        instances.otherThan(List.of(peers.messenger().local())).stream())
                .distinct()
                .limit(MOST_ASKED)
                .forEach(formation::askForAny);
        boolean isListed = instances.lists(peers.messenger().local());
        rounds = isListed == wasListed ? rounds + 1 : 1;
        wasListed = isListed;
        if (rounds < QUIET_ROUNDS) {
            return;
        }
        List<NodeId> stoodDown = gossiping(hash -> hash == STOOD_DOWN_MARK || hash == LEASES_MARK)
                .filter(node -> owns(ring.value(), node.storeId()))
                .map(Member::node)
                .limit(MOST_NAMED)
                .toList();
        if (!isListed) {
            withhold(ListedInstances.awaitingSelf(peers));
        } else if (!stoodDown.isEmpty()) {
            withhold("This node's ring was replaced, and has stood down on " + stoodDown
                    + ". Start this node on an empty data directory to join the later ring. To go back to its data"
                    + " instead, stop the later ring for good, and restart those nodes.");
        } else if (awaited.isEmpty()) {
            serve();
        } else if (gossiping(hash -> hash == LEASES_MARK)
                .map(Member::endpoint)
                .toList()
                .containsAll(awaited)) {
            withhold(
                    "Waiting until the leases of an earlier ring have run out, which has stood down. That ends by itself,"
                            + " usually after 75 s.");
        } else {
            withhold("Waiting for " + awaited.stream().limit(MOST_NAMED).toList()
                    + ", which may hold a later ring. Start them, fix the network, or remove them from the seeds.");
        }
    }

    /** The other nodes that withhold their ring with one of some marks. */
    private Stream<Member> gossiping(LongPredicate isMark) {
        return peers.running()
                .filter(node -> node.ringEpoch() == 0
                        && isMark.test(node.ringHash())
                        && !node.node().equals(peers.self()));
    }

    private void onMember(MemberView view) {
        Member node = view.member();
        if (state == State.ASKING
                && view.status() == MemberStatus.UP
                && formation
                        .ring()
                        .filter(ring -> node.ringHash() == ring.hash() && owns(ring.value(), node.storeId()))
                        .isPresent()) {
            serve();
        }
    }

    private void onRing(Sender from, RingValue theirs) {
        Optional<RingValue> own = formation.latest();
        if (state == State.STOOD_DOWN || own.isEmpty()) {
            return;
        }
        if (!owns(theirs, from.storeId())) {
            if (state == State.ASKING) {
                heard.add(from.storeId());
            }
        } else if (!theirs.isForeignTo(own.get())) {
            serve();
        } else if (!DisposalSteps.hasLastingOwner(own.get())) {
            meet(from, theirs, own.get());
        }
    }

    /** Which ring happens to serve does not count, because after a reboot a stale member may be the first to start. */
    private void meet(Sender from, RingValue theirs, RingValue own) {
        if (state == State.SERVING) {
            instances.lookUp(List.of(from.endpoint()));
        }
        if (!instances.lists(from.endpoint())) {
            return;
        }
        if (PRECEDENCE.compare(theirs, own) > 0) {
            leaseRounds = state == State.SERVING ? leaseSeconds(own) : 0;
            state = State.STOOD_DOWN;
            withhold("Another ring serves behind the same seeds, with " + from.node() + " at " + from.endpoint()
                    + ". It has replaced this node's ring, so this node serves nothing and keeps its data."
                    + " Start it on an empty data directory to join. To go back to its data instead, stop the other"
                    + " ring, and restart the nodes of this one.");
        } else if (state == State.ASKING) {
            formation.tellEvenIfWithheld(from.endpoint());
        }
    }

    private void serve() {
        if (state == State.ASKING) {
            state = State.SERVING;
            obstacle = Optional.empty();
            heard.clear();
            listening.cancel();
            formation.release();
        }
    }

    private void withhold(String why) {
        obstacle = Optional.of(why);
        formation.withhold(why, state != State.STOOD_DOWN ? mark : leaseRounds > 0 ? LEASES_MARK : STOOD_DOWN_MARK);
    }

    private static long leaseSeconds(RingValue ring) {
        Holders holders = new Holders(ring.agreed());
        return holders.nodes().filter(List::isEmpty).isPresent()
                ? 0
                : ClockRates.atMost(TimeUnit.MINUTES.toMillis(holders.longestMinutesAt(Long.MAX_VALUE))) / 1_000;
    }

    private static Instant startOf(RingValue ring) {
        return ring.history().emptyStart().orElse(Instant.EPOCH);
    }

    private static boolean owns(RingValue ring, long storeId) {
        return DisposalSteps.owners(ring).anyMatch(owner -> owner.storeId() == storeId);
    }
}
