package io.annulus.ring.service;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.ring.RingConfig;
import io.annulus.ring.history.ForeignRings;
import io.annulus.ring.history.RingFence;
import io.annulus.ring.history.RingStateResolver;
import io.annulus.ring.history.SentRing;
import io.annulus.ring.history.witness.DirectoryGuard;
import io.annulus.ring.history.witness.RingFacts;
import io.annulus.ring.state.DefinitionSteps;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingBuilder;
import io.annulus.ring.state.RingCodec;
import io.annulus.ring.state.RingPeers;
import io.annulus.ring.state.RingValue;
import io.annulus.spi.directory.SystemKey;
import io.annulus.spi.directory.SystemValue;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.RingReply;
import io.annulus.spi.message.RingRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.RingFollower;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.StorageEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Finds the ring of this node: the stored one, that of others, or, for the first founder, a new one of epoch 1. A ring is
 * synced before it is used or announced, and one of a higher epoch replaces one of a lower if the {@link RingFence} allows it. {@link #start} and
 * {@link #close} on the event loop.
 */
public final class RingFormation {

    private static final SystemKey<Optional<RingValue>> KEY = new SystemKey<>(
            "ring",
            Optional.empty(),
            bytes -> Optional.of(RingCodec.decode(bytes)),
            ring -> RingCodec.encode(ring.orElseThrow()));
    private static final int MAX_FOUNDERS_ASKED = 16;

    private final NodeSettings settings;
    private final Messenger messenger;
    private final Membership membership;
    private final long intervalNanos;
    private final FoundersCheck founders;
    private final DirectoryGuard directory;
    private final RingFence fence;
    private final SupportedLevels levels;
    private final RingPeers peers;
    private final RingRequests requests;
    private final List<Consumer<RingState>> listeners = new CopyOnWriteArrayList<>();
    private final List<Cancellable> cancellables = new ArrayList<>();

    private SystemValue<Optional<RingValue>> stored;
    private Optional<EvenRing> ring = Optional.empty();
    private Optional<RingValue> latest = Optional.empty();
    private long persistingEpoch;
    private boolean isEvaluationDue;
    private List<MemberView> judgedViews = List.of();
    private Optional<String> trouble = Optional.empty();

    private Optional<String> disposables = Optional.empty();
    private final ForeignRings foreign = new ForeignRings();

    private Supplier<Optional<String>> voting = Optional::empty;

    private Supplier<AgreedValues> founding = () -> AgreedValues.NONE;

    private Consumer<RingValue> storedListener = value -> {};
    private BiConsumer<Sender, RingValue> receivedListener = (from, value) -> {};

    /** Why the node neither serves its ring nor shows it to others. */
    private Optional<String> withheld = Optional.empty();

    private long withheldMark;
    private Cancellable timer = () -> {};

    /** Written by the loop, read by any thread that takes a snapshot. */
    private volatile RingState state =
            new RingState(Optional.empty(), Standing.FORMING, "The node has not loaded its ring yet.");

    /** A formation that does nothing before {@link #start}. */
    public RingFormation(
            NodeSettings settings,
            NodeRuntime runtime,
            Messenger messenger,
            Membership membership,
            StorageEngine storage,
            RingConfig config) {
        this.settings = Objects.requireNonNull(settings, "settings");
        this.messenger = Objects.requireNonNull(messenger, "messenger");
        this.membership = Objects.requireNonNull(membership, "membership");
        this.intervalNanos = config.requestIntervalMillis() * 1_000_000L;
        this.founders = new FoundersCheck(settings.endpoint(), settings.founders());
        this.levels = new SupportedLevels(messenger, runtime.time(), config.supportedLevel());
        this.peers = new RingPeers(runtime, messenger, membership, settings.node());
        this.requests = new RingRequests(peers, levels, settings.endpoint());
        this.directory = new DirectoryGuard(peers, storage, this::evaluate);
        this.fence = new RingFence(directory, peers);
    }

    /**
     * Takes the stored ring, if there is one, and begins to listen.
     *
     * @throws CorruptDataException when the stored ring is damaged or of a newer release
     */
    public void start() {
        stored = KEY.open(directory.store());
        directory.start(stored.current().isPresent());
        stored.current().ifPresent(storedListener);
        stored.current()
                .map(EvenRing::new)
                .ifPresentOrElse(this::use, () -> membership.announceRing(0, FoundersCheck.LOOKED));
        cancellables.add(messenger.listen(Set.of(Verb.RING_REQUEST, Verb.RING_REPLY), this::onMessage));
        cancellables.add(membership.listen(view -> onMember()));
        tick();
    }

    /** Stops listening. */
    public void close() {
        timer.cancel();
        directory.close();
        cancellables.forEach(Cancellable::cancel);
        cancellables.clear();
    }

    public RingState state() {
        return state;
    }

    /** A withheld ring counts as a conflict, so that the node neither changes it nor helps to found another. */
    public Standing standing() {
        return withheld.isPresent() ? Standing.CONFLICT : state.standing();
    }

    /** Sets who sees the stored ring before it is used. */
    public void onStored(Consumer<RingValue> listener) {
        storedListener = listener;
    }

    /** Sets who sees each received ring, also one of another cluster. */
    public void onReceived(BiConsumer<Sender, RingValue> listener) {
        receivedListener = listener;
    }

    /** Makes this node serve nothing until {@link #release}. It gossips epoch 0, with a mark in the place of the hash. */
    public void withhold(String why, long mark) {
        boolean isNews = withheld.isEmpty() || mark != withheldMark;
        withheld = Optional.of(why);
        withheldMark = mark;
        ring.filter(any -> isNews).ifPresent(this::announce);
        ring.ifPresent(this::publishStanding);
    }

    public void release() {
        withheld = Optional.empty();
        announce(ring.orElseThrow());
        evaluate();
        spreadWord();
    }

    /** Asks a node for its ring, whatever the epochs are. */
    public void askForAny(Endpoint node) {
        messenger.send(node, levels.request(0));
    }

    public Cancellable listen(Consumer<RingState> listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return () -> listeners.remove(listener);
    }

    public DirectoryGuard directoryCheck() {
        return directory;
    }

    public void askFor(Endpoint node) {
        if (requests.beginFetch(ring.map(used -> used.members().size()).orElse(0), persistingEpoch > 0)) {
            compareWith(node);
        }
    }

    Cancellable foundWith(Supplier<AgreedValues> values) {
        founding = values;
        return () -> founding = () -> AgreedValues.NONE;
    }

    public boolean votesOnlyOnRequest() {
        return directory.isMoved();
    }

    /** Whether this node is the sole owner on a copied directory, which its own vote would declare the latest. */
    public boolean isUnconfirmedSoleOwner(EvenRing used) {
        return votesOnlyOnRequest() && used.owningMembers() == 1;
    }

    /** Tells a node this node's epoch. Whichever of the two has the older ring gets the other's. */
    public void compareWith(Endpoint node) {
        requests.ask(node, withheld.isPresent() ? 0 : epoch());
    }

    private void tick() {
        timer = peers.loop().schedule(intervalNanos, this::tick);
        // What could not be stored, as on a full disk, holds all the same.
        latest().ifPresent(this::adopt);
        latest().flatMap(fence::chosenUnseen).ifPresent(this::adopt);
        evaluate();
        levels.dropOld();
        endpointsToAsk().forEach(this::askFor);
        if (state.standing() == Standing.CONFLICT) {
            askRivals();
        }
    }

    /** Those with another ring of the same epoch may be of another cluster. */
    private void askRivals() {
        long own = ring.orElseThrow().hash();
        requests.someMembers(view ->
                        view.member().ringEpoch() == epoch() && view.member().ringHash() != own)
                .forEach(rival -> messenger.send(rival, levels.request(epoch() - 1)));
    }

    /** Some of those that are heard to have a later ring; without any ring, the founders as well. */
    private Set<Endpoint> endpointsToAsk() {
        Set<Endpoint> chosen = requests.someMembers(
                view -> view.status() != MemberStatus.DOWN && view.member().ringEpoch() > epoch());
        if (ring.isEmpty()) {
            settings.founders().stream().limit(MAX_FOUNDERS_ASKED).forEach(chosen::add);
        }
        return chosen;
    }

    private void onMessage(Sender from, Message message) {
        if (message instanceof RingReply reply) {
            SentRing sent = SentRing.of(reply);
            if (latest().filter(sent.value()::isForeignTo).isPresent()) {
                refuse(from, sent.value());
            } else {
                receive(from, sent);
            }
            receivedListener.accept(from, sent.value());
            return;
        }
        RingRequest request = (RingRequest) message;
        if (levels.handles(from, request)) {
            return;
        }
        long known = request.knownEpoch();
        if (known > epoch()) {
            askFor(from.endpoint());
        } else if (known < epoch()) {
            tell(from.endpoint());
        }
    }

    private void receive(Sender from, SentRing sent) {
        RingValue value = sent.value();
        RingFence.Action action =
                latest().map(own -> fence.receive(from, sent, own)).orElse(RingFence.Action.ADOPT);
        if (action == RingFence.Action.ADOPT) {
            adopt(value);
        } else if (action == RingFence.Action.CORRECT && value.epoch() > epoch()) {
            tell(from.endpoint());
        }
        ring.filter(used -> fence.refusal(used.value()).isPresent()).ifPresent(this::publishStanding);
    }

    /** Sends a node the ring in use, unless it is withheld or a restore has discarded it. */
    public void tell(Endpoint node) {
        if (withheld.isEmpty()) {
            tellEvenIfWithheld(node);
        }
    }

    public void tellEvenIfWithheld(Endpoint node) {
        ring.flatMap(known -> fence.toSend(known.value())).ifPresent(sent -> messenger.send(node, sent.toReply()));
    }

    /** One gossip message can bring news of every founder, and each evaluation of them is linear in their number. */
    private void onMember() {
        if (ring.isPresent()) {
            if (membership.members() != judgedViews) {
                evaluate();
            }
        } else if (!isEvaluationDue) {
            isEvaluationDue = true;
            peers.loop().execute(() -> {
                isEvaluationDue = false;
                if (!cancellables.isEmpty()) {
                    evaluate();
                }
            });
        }
    }

    private void evaluate() {
        if (ring.isPresent()) {
            publishStanding(ring.get());
            return;
        }
        // A failed write is repeated before each look, which has to report it all the same.
        if (persistingEpoch > 0 && trouble.isEmpty()) {
            return;
        }
        FoundersCheck.Outcome outcome =
                disposables.map(FoundersCheck.Outcome::wait).orElseGet(() -> founders.judge(membership.members()));
        String told = trouble.map(text -> outcome.explanation() + " " + text).orElse(outcome.explanation());
        publish(new RingState(Optional.empty(), Standing.FORMING, told));
        outcome.members().filter(any -> persistingEpoch == 0).ifPresent(members -> form(members, values -> values));
    }

    /** Leaves the first ring to the {@link io.annulus.ring.topology.DisposableFounder}. */
    public void awaitDisposables(String obstacle) {
        disposables = Optional.of(obstacle);
    }

    public Optional<String> foreignWarning() {
        return foreign.warning(peers.now());
    }

    /** At the highest level that all founders support. One that has not shown a usable level is asked, and the next look tries again. */
    public void form(List<RingMember> members, UnaryOperator<AgreedValues> more) {
        int level = levels.commonTo(
                members.stream().filter(member -> !peers.isSelf(member)).toList());
        if (FeatureLevel.mayServe(level)) {
            adopt(RingValue.first(RingBuilder.build(members), level, more.apply(founding.get())));
        } else {
            trouble = Optional.of(
                    "However, not all have shown feature level 4. Upgrade those that run an older version.");
        }
    }

    /** Stores a ring that was agreed on, and then uses it, unless it is an old one. */
    public void adopt(RingValue value) {
        // The flag of a pending restore describes one stored ring at a time.
        if (value.epoch() <= Math.max(epoch(), persistingEpoch)
                || persistingEpoch > 0 && directory.isRestorePending()) {
            return;
        }
        EvenRing next = ring.map(used -> used.followedBy(value)).orElseGet(() -> new EvenRing(value));
        ring.ifPresent(used -> fence.prepareFor(next, used));
        persistingEpoch = value.epoch();
        latest = Optional.of(value);
        stored.store(latest, Completion.of(name -> persisted(next), failure -> notPersisted(next, failure)));
    }

    /** It goes on with its own; but where two first rings meet, a cluster may have been founded in two parts, and nobody can tell. */
    private void refuse(Sender from, RingValue value) {
        boolean isRival = DefinitionSteps.isAsFounded(value)
                && latest().filter(DefinitionSteps::isAsFounded).isPresent();
        foreign.add(value, isRival, peers.now());
        if (isRival && value.epoch() > epoch()) {
            // A node with the later epoch never asks for this ring.
            tell(from.endpoint());
        }
        evaluate();
    }

    private void persisted(EvenRing next) {
        endPersisting(next);
        trouble = Optional.empty();
        if (next.epoch() > epoch()) {
            use(next);
        }
    }

    /** The next look at the founders, or the next answer of others, tries again. */
    private void notPersisted(EvenRing next, Throwable failure) {
        endPersisting(next);
        trouble = Optional.of("However, " + next + " could not be stored: " + failure.getMessage());
    }

    private void endPersisting(EvenRing next) {
        if (persistingEpoch == next.epoch()) {
            persistingEpoch = 0;
        }
    }

    private void use(EvenRing next) {
        ring.filter(used -> fence.recordsRestore(next.value(), used.value())).ifPresent(used -> directory.endRestore());
        directory.use(RingFacts.of(settings.node(), next.value()));
        ring = Optional.of(next);
        fence.use(next.value());
        foreign.forgetRivals();
        requests.reset();
        announce(next);
        membership.noteSoleMember(next.members().stream().allMatch(peers::isSelf));
        if (membership instanceof RingFollower follower) {
            follower.follow(next);
        }
        publishStanding(next);
        spreadWord();
    }

    private void announce(EvenRing used) {
        if (withheld.isPresent()) {
            membership.announceRing(0, withheldMark);
        } else {
            membership.announceRing(used.epoch(), fence.hashToAnnounce(used));
        }
    }

    /** Gossip tells of the new epoch as well; this is quicker. Whoever has an older ring asks back. */
    private void spreadWord() {
        requests.someMembers(view ->
                        view.status() == MemberStatus.UP && view.member().ringEpoch() < epoch())
                .forEach(this::compareWith);
    }

    /** The latest ring known, which may be about to be stored and used. */
    public Optional<RingValue> latest() {
        return latest.filter(value -> value.epoch() > epoch()).or(() -> ring.map(EvenRing::value));
    }

    /** Tells operators as well what keeps this node from voting. */
    public void alsoTell(Supplier<Optional<String>> troubleOfVotes) {
        voting = troubleOfVotes;
    }

    /** What other nodes have said of their feature levels. */
    SupportedLevels levels() {
        return levels;
    }

    public RingFence fence() {
        return fence;
    }

    public RingPeers peers() {
        return peers;
    }

    /** The ring in use. */
    public Optional<EvenRing> ring() {
        return ring;
    }

    private void publishStanding(EvenRing used) {
        judgedViews = membership.members();
        if (withheld.isPresent() && state.ring().isEmpty()) {
            publish(new RingState(Optional.empty(), Standing.FORMING, withheld.get()));
            return;
        }
        Optional<String> refusal = withheld.or(() -> fence.refusal(used.value()));
        if (refusal.isPresent()) {
            publish(new RingState(Optional.of(used), Standing.CONFLICT, refusal.get()));
            return;
        }
        RingState judged = RingStateResolver.judge(
                settings, directory.verdict(), used, judgedViews, foreign.hashes(), foreign.rivals());
        publish(trouble.or(this::foreignWarning)
                .or(() -> voting.get().map(text -> "A vote on the next ring could not be stored: " + text))
                .map(text -> new RingState(judged.ring(), judged.standing(), judged.explanation() + " " + text))
                .orElse(judged));
    }

    public IllegalStateException noRing() {
        return new IllegalStateException("There is no ring yet. " + state.explanation());
    }

    private long epoch() {
        return ring.map(EvenRing::epoch).orElse(0L);
    }

    private void publish(RingState next) {
        if (!next.equals(state)) {
            state = next;
            listeners.forEach(listener -> listener.accept(next));
        }
    }
}
