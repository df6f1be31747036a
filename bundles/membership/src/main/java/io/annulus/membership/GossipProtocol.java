package io.annulus.membership;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.membership.PeerTable.Learned;
import io.annulus.membership.PeerTable.Source;
import io.annulus.membership.Watches.Action;
import io.annulus.spi.membership.MembershipListener;
import io.annulus.spi.message.Gossip;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.Sender;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks and answers. In each round the node asks one or two of those it watches whether they are there; what happens is passed on
 * at once from neighbour to neighbour; and tables that still differ are compared. Event loop only.
 */
final class GossipProtocol {

    private static final int HELPERS = 3;
    private static final int SEEDS_A_ROUND = 3;
    private static final int MAX_LOOKS_A_ROUND = 64;
    private static final int MAX_TABLES_A_ROUND = 8;
    /** Tables are compared when nothing new has come for so long, or else seldom. */
    private static final int QUIET_ROUNDS = 4;

    private static final int SELDOM_ROUNDS = 60;
    private static final int CLAIM_ROUNDS = 20;
    private static final int FOUNDERS_A_ROUND = 12;
    /** All details are compared with somebody once in so many rounds. */
    private static final int DETAIL_ROUNDS = 240;

    private final GossipConfig config;
    private final NodeRuntime runtime;
    private final Messenger messenger;
    private final Reports reports;
    private final Endpoint local;
    private final NodeId name;
    private final long nameHash;
    private final SelfState self;
    private final NameDispute dispute;
    private final TableHash hash = new TableHash();

    private final PeerTable peers;
    private final Composer composer;
    private final SeedList seeds;
    private final Surroundings surroundings;
    private final Watches watches;
    private final LocalHealth health;
    private final Herald herald;

    private List<Peer> watched = List.of();
    private long round;

    /** The last round in which others had given this node up, as far as it can tell. */
    private long awayRound;

    private long lastNewsRound;
    private long lastCompareRound = -SELDOM_ROUNDS;
    private int looks;
    private int tables;
    private boolean hasTable;
    private boolean presumes;
    private boolean closed;

    /** What the protocol tells its owner. */
    interface Reports extends MembershipListener {

        /** What is wrong, under a word for its kind; empty when that is mended. */
        void onProblem(String kind, Optional<String> problem);
    }

    GossipProtocol(
            GossipConfig config,
            NodeRuntime runtime,
            Messenger messenger,
            Member first,
            SeedList seeds,
            Reports reports) {
        this.config = config;
        this.runtime = runtime;
        this.messenger = messenger;
        this.reports = reports;
        local = messenger.local();
        name = first.node();
        nameHash = Hashes.of(name);
        self = new SelfState(first);
        dispute = new NameDispute(name, first.storeId(), local);
        peers = new PeerTable(local, hash, reports);
        this.seeds = seeds;
        surroundings = new Surroundings(nameHash, local, peers, seeds, runtime.random());
        watches = new Watches(config.suspectRounds(), config.downRounds());
        health = new LocalHealth(config.suspectRounds());
        composer = new Composer(self, dispute, health, hash);
        herald = new Herald(runtime.loop(), peers, composer, surroundings, this::send);
        hash.add(nameHash, first, false);
    }

    Member self() {
        return self.member();
    }

    PeerTable peers() {
        return peers;
    }

    /** As of the last round. */
    List<Member> neighbours() {
        return surroundings.told().stream().map(Peer::member).toList();
    }

    LocalHealth health() {
        return health;
    }

    /** Tells the neighbours that this node stops, and sends nothing else until {@link #resume}. A node that has yielded its name tells nobody. */
    Farewell sayFarewell() {
        closed = true;
        surroundings.refresh();
        return new Farewell(runtime.loop(), messenger, self(), dispute.hasYielded() ? List.of() : surroundings.told());
    }

    void resume() {
        closed = false;
        changeSelf(SelfState::beat);
    }

    void close() {
        closed = true;
    }

    /**
     * One round.
     *
     * @param missedRounds how many others had while this node was paused
     */
    void round(long missedRounds) {
        round++;
        looks = 0;
        tables = 0;
        health.round(round, missedRounds);
        seeds.round(round);
        peers.forgetDeparted(now()).forEach(watches::forget);
        surroundings.refresh();
        if (watched != surroundings.watched()) {
            watched = surroundings.watched();
            watches.watch(watched);
        }
        if (missedRounds > config.downRounds()) {
            awayRound = round;
        }
        if (missedRounds > 0) {
            surroundings.told().forEach(this::ask);
        }
        presumeWhileDeaf();
        for (Action action : watches.round(round, health.hears())) {
            act(action);
        }
        findOthers();
        keepName();
        sayThatThereIsNoRing();
        herald.tellDetails(round);
        if (round - lastCompareRound >= DETAIL_ROUNDS) {
            lastCompareRound = round;
            surroundings
                    .someNeighbours(1, null)
                    .forEach(peer -> send(peer.member().endpoint(), composer.compare()));
        }
    }

    /**
     * A founder without a ring says so again and again: whoever forms the first one must know it for certain. That is the one of
     * the least endpoint, which is told directly.
     */
    private void sayThatThereIsNoRing() {
        if (self.member().ringEpoch() > 0) {
            return;
        }
        List<Endpoint> founders = seeds.written();
        if (founders.contains(local) && round % (2 + founders.size() / FOUNDERS_A_ROUND) == 0) {
            changeSelf(SelfState::beat);
            Endpoint first = Collections.min(founders);
            if (!first.equals(local)) {
                send(first, composer.news(List.of()));
            }
        }
    }

    private void act(Action action) {
        Peer peer = action.peer();
        switch (action.step()) {
            case ASK -> ask(peer);
            case ASK_WITH_HELP -> askWithHelp(peer);
            case SUSPECT -> {
                judge(peer, MemberStatus.SUSPECT);
                askWithHelp(peer);
            }
            case ACCUSE -> judge(peer, MemberStatus.DOWN);
        }
    }

    private void judge(Peer peer, MemberStatus verdict) {
        if (peers.judge(peer, verdict, now()) == Learned.CHANGE) {
            tellSoon(peer.node());
        }
    }

    private void ask(Peer peer) {
        send(peer.member().endpoint(), composer.ping(peer));
    }

    private void askWithHelp(Peer peer) {
        ask(peer);
        Gossip help = composer.help(peer.member().endpoint());
        for (Peer helper : surroundings.someNeighbours(HELPERS, peer)) {
            send(helper.member().endpoint(), help);
        }
    }

    /** A node that hears nobody sees nobody; it says nothing of the kind to others when it hears them again. */
    private void presumeWhileDeaf() {
        if (surroundings.living() == 0 || health.deafRounds() > config.downRounds()) {
            health.isAlone();
        } else if (health.deafRounds() == config.suspectRounds()) {
            presume(MemberStatus.SUSPECT);
        } else if (health.deafRounds() == config.downRounds()) {
            presume(MemberStatus.DOWN);
            health.isAlone();
        } else if (presumes && health.hears()) {
            List<Peer> unclear = peers.all().stream().filter(Peer::isPresumed).toList();
            unclear.forEach(watches::doubt);
            presumes = !unclear.isEmpty();
        }
    }

    private void presume(MemberStatus status) {
        presumes = true;
        peers.presume(status, now());
    }

    /** Asks the seeds for all there is, until somebody answers; later tries now and then those that nobody hears. */
    private void findOthers() {
        if (!hasTable) {
            Gossip all = composer.askForAll();
            surroundings.someSilent(SEEDS_A_ROUND).forEach(seed -> send(seed, all));
            surroundings
                    .someNeighbours(1, null)
                    .forEach(peer -> send(peer.member().endpoint(), all));
        } else if (surroundings.isTimeToTry()) {
            surroundings.someSilent(1).forEach(this::tryOut);
        }
    }

    private void tryOut(Endpoint silent) {
        send(silent, peers.at(silent).map(composer::ping).orElseGet(composer::ping));
    }

    private void keepName() {
        if (dispute.forget(round)) {
            changeSelf(SelfState::beat);
        }
        if (round % CLAIM_ROUNDS == 0) {
            dispute.rival().ifPresent(rival -> send(rival, composer.claim(roundsInTouch())));
            reports.onProblem("name", dispute.problem());
            reports.onProblem("seeds", seeds.problem());
        }
    }

    void onMessage(Sender from, Gossip gossip) {
        if (from.endpoint().equals(local)) {
            hearOwnEndpoint(from);
            return;
        }
        health.heard();
        if (from.node().equals(name)) {
            hearRival(from, gossip);
            return;
        }
        Source source = switch (gossip.kind()) {
            case PING, HELP, ANSWER, NEWS, COMPARE, CLAIM -> Source.NEWS;
            case TABLE -> Source.TABLE;
        };
        learnAll(from, gossip, source);
        reply(from, gossip);
    }

    private void reply(Sender from, Gossip gossip) {
        switch (gossip.kind()) {
            case PING -> {
                if (!dispute.hasYielded()) {
                    send(
                            from.endpoint(),
                            gossip.subject().map(composer::answerFor).orElseGet(composer::answer));
                }
            }
            case HELP -> {
                send(from.endpoint(), composer.answer());
                gossip.subject().ifPresent(subject -> send(subject, composer.pingFor(from.endpoint())));
            }
            case ANSWER -> onAnswer(from, gossip);
            case COMPARE -> {
                if (tables++ < MAX_TABLES_A_ROUND) {
                    send(from.endpoint(), composer.table(gossip.hashes(), peers.all()));
                }
            }
            case TABLE -> {
                hasTable = true;
                if (TableHash.areParts(gossip.hashes())) {
                    send(from.endpoint(), composer.betterThan(gossip, peers.all()));
                }
            }
            case NEWS, CLAIM -> {}
        }
    }

    private void onAnswer(Sender from, Gossip gossip) {
        Optional<Endpoint> asker = gossip.subject().filter(subject -> !subject.equals(local));
        if (asker.isPresent()) {
            send(asker.get(), gossip);
            return;
        }
        health.heardRing(round);
        long sinceCompare = round - lastCompareRound;
        boolean due = round - lastNewsRound >= QUIET_ROUNDS && sinceCompare >= QUIET_ROUNDS;
        if (presumes && sinceCompare > 0) {
            lastCompareRound = round;
            send(from.endpoint(), composer.askForAll());
        } else if (gossip.number() != hash.all() && (due || sinceCompare >= SELDOM_ROUNDS)) {
            lastCompareRound = round;
            send(from.endpoint(), composer.compare());
        }
    }

    private void learnAll(Sender from, Gossip gossip, Source source) {
        boolean first = true;
        for (Member state : gossip.members()) {
            boolean own =
                    first && (gossip.kind() == Gossip.Kind.ANSWER || from.node().equals(state.node()));
            learn(from, state, MemberStatus.UP, own ? Source.ITSELF : source);
            if (own) {
                watches.answered(state);
            }
            first = false;
        }
        gossip.suspects().forEach(state -> learn(from, state, MemberStatus.SUSPECT, source));
        gossip.dead().forEach(state -> learn(from, state, MemberStatus.DOWN, source));
    }

    private void learn(Sender from, Member state, MemberStatus claimed, Source source) {
        if (peers.knows(state, claimed)) {
            return;
        }
        if (!SelfState.isRefutable(state)) {
            reports.onProblem(
                    "damaged",
                    Optional.of("the gossip state of " + state.node() + " received from " + from.endpoint()
                            + " is invalid (generation " + state.generation() + ", heartbeat " + state.heartbeat()
                            + "); restart that node"));
        } else if (state.node().equals(name)) {
            hearOfSelf(state, claimed);
        } else {
            note(state, claimed, source, peers.learn(state, claimed, source, now()));
        }
    }

    /**
     * A node that lost its directory counts from the start, and one that rose above a former life and was then killed begins with the
     * same generation again: both must hear of what is believed to rise above it.
     */
    private void tellOfFormerLife(Member state) {
        peers.find(state.node())
                .filter(peer -> looks++ < MAX_LOOKS_A_ROUND)
                .ifPresent(peer -> send(state.endpoint(), composer.news(List.of(peer))));
    }

    private void note(Member state, MemberStatus claimed, Source source, Learned learned) {
        switch (learned) {
            case NOTHING -> {}
            case REBORN -> tellOfFormerLife(state);
            case DETAIL -> {
                lastNewsRound = round;
                if (source != Source.TABLE && !surroundings.isSmall()) {
                    herald.tellLater(state, round);
                }
            }
            case CHANGE -> {
                if (source != Source.TABLE) {
                    tellSoon(state.node());
                }
                if (claimed == MemberStatus.UP) {
                    watches.refuted(state.node());
                }
            }
            case DISSENT -> peers.find(state.node()).ifPresent(this::look);
            case TAKEN -> {
                if (looks++ < MAX_LOOKS_A_ROUND) {
                    tryOut(state.endpoint());
                }
            }
            case FULL ->
                reports.onProblem(
                        "full",
                        Optional.of("the cluster has reached the limit of " + Gossip.MAX_MEMBERS + " members, so "
                                + state.node() + " at " + state.endpoint() + " is ignored"));
        }
    }

    /** Where two tables differ in what is believed, nobody takes the other's word: the member itself is asked. */
    private void look(Peer peer) {
        if (looks++ < MAX_LOOKS_A_ROUND) {
            ask(peer);
            if (peer.agreed() != MemberStatus.DOWN) {
                watches.doubt(peer);
            }
        }
    }

    private void tellSoon(NodeId node) {
        lastNewsRound = round;
        herald.tellSoon(node);
    }

    private void hearOfSelf(Member state, MemberStatus claimed) {
        if (!state.endpoint().equals(local) && claimed != MemberStatus.DOWN) {
            send(state.endpoint(), composer.claim(roundsInTouch()));
        }
        if (claimed == MemberStatus.DOWN) {
            awayRound = round;
        }
        Member before = self.member();
        if (self.observe(state, claimed)) {
            replaceSelf(before);
        }
    }

    private void hearRival(Sender from, Gossip gossip) {
        if (gossip.kind() != Gossip.Kind.CLAIM) {
            if (looks++ < MAX_LOOKS_A_ROUND) {
                send(from.endpoint(), composer.claim(roundsInTouch()));
            }
            return;
        }
        dispute.hear(from, gossip.number(), round, roundsInTouch())
                .ifPresent(answer -> send(from.endpoint(), composer.claim(answer)));
        reports.onProblem("name", dispute.problem());
    }

    /** How long this node ran before it was paused, or given up by others, is no reason to keep a name that another one took meanwhile. */
    private long roundsInTouch() {
        return round - awayRound;
    }

    private void hearOwnEndpoint(Sender from) {
        if (from.storeId() != self.member().storeId()) {
            reports.onProblem(
                    "endpoint",
                    Optional.of("node " + from.node() + " claims the address " + from.endpoint()
                            + ", which is this node's own address; set host to a unique address on each node"));
        }
    }

    void changeSelf(Consumer<SelfState> change) {
        Member before = self.member();
        change.accept(self);
        replaceSelf(before);
    }

    private void replaceSelf(Member before) {
        hash.remove(nameHash, before, false);
        hash.add(nameHash, self.member(), false);
        lastNewsRound = round;
        herald.tellOfSelf();
    }

    private void send(Endpoint to, Gossip gossip) {
        if (!closed) {
            messenger.send(to, gossip);
        }
    }

    private long now() {
        return runtime.time().nanos();
    }
}
