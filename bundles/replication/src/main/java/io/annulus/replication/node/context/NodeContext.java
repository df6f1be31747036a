package io.annulus.replication.node.context;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.api.storage.Durability;
import io.annulus.replication.node.load.ReplyMemory;
import io.annulus.replication.node.load.RequestAges;
import io.annulus.replication.node.load.SlowDisks;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.TimeLeft;
import io.annulus.spi.message.Verb;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.region.OtherRegions;
import io.annulus.spi.ring.RingFollower;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.time.ConfirmedTime;
import io.annulus.support.peer.Peers;
import io.annulus.support.peer.PendingRequests;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * This node's time, ring and messaging, and the registries that all parts of the request path share. Owned by the event
 * loop; {@link #now}, {@link #self} and the plain accessors may be called by any thread.
 */
public final class NodeContext implements Peers {

    private static final Set<Verb> ANSWERS = EnumSet.of(
            Verb.WRITE_REPLY,
            Verb.WRITE_REPLIES,
            Verb.READ_REPLY,
            Verb.OUTLINE_ANSWERS,
            Verb.HINTED_REPLY,
            Verb.COORDINATE_REPLY,
            Verb.FENCE_REPLY,
            Verb.BALLOT_REPLY,
            Verb.PAGE_REPLY);

    /** Requests that change another node's data. The ring may have refused this node since their operation began. */
    private static final Set<Verb> CHANGES = EnumSet.of(
            Verb.WRITE_REQUEST,
            Verb.WRITE_BATCH,
            Verb.COORDINATE_REQUEST,
            Verb.BALLOT_REQUEST,
            Verb.BRIEF_BALLOT_REQUEST,
            Verb.RESERVE_WRITE,
            Verb.RESERVE_BALLOT,
            Verb.FENCE_REQUEST,
            Verb.FORGET_REQUEST);

    private final NodeRuntime runtime;
    private final Messenger messenger;
    private final Membership membership;
    private final NodeId self;
    private final RingInUse ring;

    private final PendingRequests<Message> requests;
    private final ServedKeyspaces keyspaces = new ServedKeyspaces();
    private final RequestAges ages = new RequestAges();

    private final SlowDisks slowDisks = new SlowDisks();
    private final FailingCalls failingCalls = new FailingCalls();
    private final KnownCauses knownCauses;
    private final InFlightOperations inFlight;
    private final List<Outbox<?, ?>> outboxes = new ArrayList<>();
    private Optional<OtherRegions> otherRegions = Optional.empty();
    private long answersSent;

    private boolean closed;

    public NodeContext(
            NodeRuntime runtime,
            Messenger messenger,
            Membership membership,
            RingService rings,
            NodeId self,
            ReplyMemory replies) {
        this.inFlight = new InFlightOperations(this, replies);
        this.runtime = runtime;
        this.messenger = messenger;
        this.membership = membership;
        this.self = self;
        this.knownCauses = new KnownCauses(self);
        this.ring = new RingInUse(rings);
        this.requests = new PendingRequests<>(
                this, PendingRequests.Unsent.AT_TIMEOUT, runtime.random().nextLong());
    }

    @Override
    public NodeRuntime runtime() {
        return runtime;
    }

    /** What a durability that the storage engine reports is worth to a client. A node in memory syncs only to its heap. */
    public Durability effective(Durability reported) {
        return runtime.isInMemory() ? Durability.MEMORY : reported;
    }

    public HybridClock clock() {
        return runtime.clock();
    }

    /** The time that decides about data. */
    public ConfirmedTime time() {
        return runtime.clock().confirmed();
    }

    /** Runs a task at a monotonic time, or at the loop's next turn if that time has passed. */
    public Cancellable at(long nanos, Runnable task) {
        return runtime.loop().schedule(nanos - now(), task);
    }

    public InFlightOperations inFlight() {
        return inFlight;
    }

    public RingInUse ring() {
        return ring;
    }

    public ServedKeyspaces keyspaces() {
        return keyspaces;
    }

    /**
     * Whether a keyspace that is not served will be served again, as after a truncation. A node with a new directory also empties the table
     * of each keyspace that was ever truncated.
     */
    public boolean isEmptying(String keyspace) {
        return keyspaces.configured(keyspace).isPresent()
                && !Generation.of(ring.agreed(), keyspace).isDropped();
    }

    /** The links to other regions, if their bundle runs. */
    public Optional<OtherRegions> otherRegions() {
        return otherRegions;
    }

    public void otherRegions(Optional<OtherRegions> attached) {
        otherRegions = attached;
    }

    @Override
    public Membership membership() {
        return membership;
    }

    @Override
    public NodeId self() {
        return self;
    }

    /** A new set of the nodes whose hints are waited for. A joining node acknowledges writes too, so it counts even while it is down. */
    public Set<NodeId> hintHolders() {
        Set<NodeId> nodes = membersAndRunningNodes();
        ring.presentAndFutureMembers().forEach(member -> nodes.add(member.node()));
        return nodes;
    }

    /** A new set of the members of the ring, and all other nodes that are not down. */
    public Set<NodeId> membersAndRunningNodes() {
        Set<NodeId> nodes = new TreeSet<>(runningNodes());
        ring.members().forEach(member -> nodes.add(member.node()));
        return nodes;
    }

    /** The nodes that are not marked down, in the ring or outside it. */
    public List<NodeId> runningNodes() {
        return running().map(Member::node).toList();
    }

    @Override
    public Messenger messenger() {
        return messenger;
    }

    public PendingRequests<Message> requests() {
        return requests;
    }

    /** Sends a message. Returns false if it was certainly not sent. */
    public boolean send(Endpoint to, Message message) {
        if (RingFollower.bars(membership(), to) || CHANGES.contains(message.verb()) && ring().epoch() == 0) {
            return false;
        }
        answersSent += ANSWERS.contains(message.verb()) ? 1 : 0;
        return messenger.send(to, message);
    }

    @Override
    public boolean send(RingMember to, Message message) {
        return send(endpointOf(to), message);
    }

    /**
     * An outbox that lasts as long as the node.
     *
     * @param delayMillis with 0, items leave after the tasks of the current turn and before the transport is polled
     */
    public <R, T> Outbox<R, T> newOutbox(long delayMillis, BiConsumer<R, List<T>> sender) {
        Outbox<R, T> outbox = new Outbox<>(this, delayMillis, sender);
        outboxes.add(outbox);
        return outbox;
    }

    /** The number of replies that this node has sent to the coordinators of operations. */
    public long answersSent() {
        return answersSent;
    }

    /**
     * Sends the request that is made from an id, and does not repeat it.
     *
     * @param receiver takes the reply, or nothing at the timeout; it is called once, and never before this method returns
     */
    public <R extends Message> void ask(
            RingMember to,
            long timeoutMillis,
            LongFunction<Message> request,
            Class<R> type,
            Consumer<Optional<R>> receiver) {
        ask(to.node(), endpointOf(to), timeoutMillis, request, type, receiver);
    }

    /** The same for a node that need not be a member. */
    public <R extends Message> void ask(
            NodeId to,
            Endpoint endpoint,
            long timeoutMillis,
            LongFunction<Message> request,
            Class<R> type,
            Consumer<Optional<R>> receiver) {
        requests.ask(
                to,
                timeoutMillis,
                id -> send(endpoint, request.apply(id)),
                reply -> receiver.accept(
                        Optional.of(reply).filter(type::isInstance).map(type::cast)),
                miss -> receiver.accept(Optional.empty()));
    }

    /** The time left for a received request. At 0 or less its sender has given up, and it must be dropped. */
    public long leftMillis(Sender from, long requestId, TimeLeft left) {
        return leftMillis(from, requestId, left, 1);
    }

    /** The same for several requests in one message. */
    public long leftMillis(Sender from, long requestId, TimeLeft left, int count) {
        long now = now();
        long leftMillis = ages.leftMillis(from.node(), requestId, left, now);
        if (left.isLimited()) {
            loop().background().noteClients(now, (left.millis() - leftMillis) * 1_000_000L, count);
        }
        return leftMillis;
    }

    /** Returns the status of a replica's reply, and asks for the replica's ring if it has rejected the epoch. */
    public ReplicaStatus learnIfRefused(RingMember replica, ReplicaStatus status) {
        if (status == ReplicaStatus.WRONG_EPOCH) {
            ring.learnFrom(endpointOf(replica));
        }
        return status;
    }

    public SlowDisks slowDisks() {
        return slowDisks;
    }

    public FailingCalls failingCalls() {
        return failingCalls;
    }

    public KnownCauses knownCauses() {
        return knownCauses;
    }

    /** The address of a node that gossip knows. */
    public Optional<Endpoint> addressOf(NodeId other) {
        return membership.member(other).map(view -> view.member().endpoint());
    }

    public boolean isUp(NodeId other) {
        return membership.statusOf(other) == MemberStatus.UP;
    }

    public boolean isDown(NodeId other) {
        return membership.statusOf(other) == MemberStatus.DOWN;
    }

    /** Whether a member is up, not suspect, and has not announced a slow disk. */
    public boolean isResponsive(RingMember member) {
        return !slowDisks.include(member.node()) && isUp(member.node());
    }

    public boolean isClosed() {
        return closed;
    }

    /** Abandons all operations. Their callers get an error, and unacknowledged writes leave hints. */
    public void close() {
        closed = true;
        outboxes.forEach(Outbox::flush);
        inFlight.abandonAll();
    }
}
