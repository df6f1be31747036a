package io.annulus.ring.topology;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.ring.DisposableConfig;
import io.annulus.ring.service.RingFormation;
import io.annulus.ring.state.DisposalSteps;
import io.annulus.ring.state.EmptyStart;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.message.Founding;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.Verb;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Sender;
import io.annulus.support.peer.Peers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Founds a ring of disposable nodes when no living ring exists. In each round the node asks every instance that it has lately known of. The ring is
 * founded when all have answered, and each names the same group. See "Founding" in docs/design/disposable.md. Owned by the event loop.
 */
final class DisposableFounder {

    /** Gossip gets so long to find a ring. */
    private static final int QUIET_ROUNDS = 2;

    /** The answers of a longer round, as after a pause, may be outdated. */
    private static final long MOST_ROUND_MILLIS = 2_000;

    private static final int MOST_NAMED = 5;

    private record Answer(Sender from, long group) {}

    private final RingPeers peers;
    private final RingFormation formation;
    private final DisposableConfig config;

    /** For each address, the rounds since the seeds or gossip last showed it. */
    private final Map<Endpoint, Integer> known = new TreeMap<>();

    private final Map<Long, Endpoint> asked = new HashMap<>();
    private final Map<Endpoint, Answer> answers = new TreeMap<>();
    private Cancellable listening = () -> {};
    private Optional<String> obstacle = Optional.empty();
    private int rounds;
    private long askedNanos;
    private long group;

    DisposableFounder(RingFormation formation, DisposableConfig config) {
        this.peers = formation.peers();
        this.formation = formation;
        this.config = config;
    }

    void start() {
        listening = peers.messenger().listen(Set.of(Verb.FOUNDING_REQUEST, Verb.FOUNDING_REPLY), this::onMessage);
        if (config.isOn()) {
            formation.awaitDisposables("Looking for a ring among the seeds.");
        }
    }

    /** A node that answers no more holds up every founding until it has gone. */
    void close() {
        listening.cancel();
        listening = () -> {};
    }

    /** Present while this node waits for a founding. */
    Optional<String> obstacle() {
        return obstacle;
    }

    /** Call it once a second on a disposable node. */
    void round() {
        List<Endpoint> listed = peers.listInstances();
        group = 0;
        note(listed);
        if (peers.membership().self().weight() > 0 && mayFound()) {
            search(listed);
        } else {
            rounds = 0;
            obstacle = Optional.empty();
        }
    }

    private void search(List<Endpoint> listed) {
        if (rounds++ == 0) {
            formation
                    .ring()
                    .ifPresent(ring -> ring.members().forEach(member -> known.put(peers.endpointOf(member), 0)));
        }
        if (rounds <= QUIET_ROUNDS) {
            return;
        }
        if (rounds > QUIET_ROUNDS + 1 && peers.millisSince(askedNanos) <= MOST_ROUND_MILLIS) {
            obstacle = Optional.of(missing(listed).orElseGet(this::agree));
            formation.awaitDisposables(obstacle.get());
        }
        asked.clear();
        answers.clear();
        askedNanos = peers.now();
        for (Endpoint address : known.keySet()) {
            long id = peers.runtime().random().nextLong();
            asked.put(id, address);
            peers.messenger().send(address, new Founding.Request(id));
        }
    }

    private void note(List<Endpoint> listed) {
        known.replaceAll((address, age) -> age + 1);
        Stream.concat(listed.stream(), peers.running().map(Member::endpoint)).forEach(address -> known.put(address, 0));
        known.values().removeIf(age -> age > config.graceSeconds());
    }

    /** Whether this node knows of no ring, or only of one that has lost all owners. */
    private boolean mayFound() {
        long epoch = formation.ring().map(EvenRing::epoch).orElse(0L);
        return formation.latest().map(this::isLost).orElse(true)
                && formation.standing() != RingState.Standing.CONFLICT
                && peers.running().allMatch(node -> node.ringEpoch() <= epoch);
    }

    /** A copy of an owner's directory, and a linked region, have data that an operator may want. */
    private boolean isLost(RingValue ring) {
        return !Links.existIn(ring.agreed())
                && !DisposalSteps.hasLastingOwner(ring)
                && DisposalSteps.owners(ring)
                        .allMatch(owner -> ring.dead().contains(owner.storeId())
                                || !peers.isPresent(owner)
                                        && owner.storeId()
                                                != formation.directoryCheck().admittedId());
    }

    private void onMessage(Sender from, Message message) {
        if (message instanceof Founding.Reply reply) {
            Optional.ofNullable(asked.remove(reply.requestId()))
                    .ifPresent(address -> answers.put(address, new Answer(from, reply.group())));
        } else if ((config.isOn() || peers.membership().self().weight() == 0) && mayFound()) {
            peers.messenger()
                    .send(from.endpoint(), new Founding.Reply(((Founding.Request) message).requestId(), group));
        }
    }

    /** A DNS answer that lists this node is younger than this node, so it also lists every older instance. */
    private Optional<String> missing(List<Endpoint> listed) {
        if (listed.stream()
                .filter(answers::containsKey)
                .noneMatch(address -> answers.get(address).from().node().equals(peers.self()))) {
            return Optional.of(ListedInstances.awaitingSelf(peers));
        }
        List<Endpoint> silent = known.keySet().stream()
                .filter(address -> !answers.containsKey(address)
                        || !peers.isPresent(
                                answers.get(address).from().node(),
                                answers.get(address).from().storeId()))
                .limit(MOST_NAMED)
                .toList();
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of("Waiting for " + silent
                        + ", which may hold a ring. Start them as disposable nodes, fix the network, or remove them from the seeds' DNS name. A removed address is awaited for another "
                        + config.graceSeconds() + " s.");
    }

    /** Returns what the founding waits for. */
    private String agree() {
        Map<NodeId, Answer> byNode = new TreeMap<>();
        answers.values().forEach(answer -> byNode.put(answer.from().node(), answer));
        List<RingMember> members = byNode.keySet().stream()
                .map(node -> peers.membership().member(node).orElseThrow().member())
                .filter(node -> node.weight() > 0)
                .map(Peers::asMember)
                .toList();
        if (members.size() < config.members()) {
            return "Found " + members.size() + " of the " + config.members()
                    + " nodes that found a ring. Start more instances, or lower disposable.members.";
        }
        String identity = formation.ring().map(EvenRing::hash).orElse(0L) + " "
                + members.stream().map(RingMember::storeId).toList();
        group = Token.of(identity.getBytes(StandardCharsets.US_ASCII)).high() | 1;
        if (peers.isSelf(members.get(0))
                && members.stream().allMatch(member -> byNode.get(member.node()).group() == group)) {
            EmptyStart start = new EmptyStart(
                    members, config.graceSeconds(), peers.runtime().time().wallMillis());
            formation
                    .ring()
                    .ifPresentOrElse(
                            lost -> formation.adopt(start.after(lost, byNode.keySet())),
                            () -> formation.form(members, start::addTo));
        }
        return "Waiting until all " + members.size() + " nodes have heard each other, and "
                + members.get(0).node() + " creates the ring.";
    }
}
