package io.annulus.replication.consensus.cas;

import io.annulus.api.Guarantee;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.node.load.ReplicaTimes;
import io.annulus.replication.node.space.FullDisks;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.message.BallotReply;
import io.annulus.spi.message.BallotRequest;
import io.annulus.spi.message.BriefBallotRequest;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.Reserve;
import io.annulus.spi.message.TimeLeft;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.peer.Majority;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One request to the owners of a key, and their votes. It succeeds with a majority of each set of owners, where a vote counts only from the
 * data directory that the ring names. Used once, on the event loop.
 */
final class Phase {
    /** After one owner has refused, the others get this long to form a majority. */
    private static final int PATIENCE_MILLIS = 10;

    /** The least wait for a large value once a majority has voted. */
    private static final int VALUE_MILLIS = 50;

    private record Call(long id, NodeId owner, long sentNanos) {}

    private final NodeContext node;
    private final InFlightOperation proposer;
    private final Placement placement;
    private final VoteRecords records;
    private final Consumer<Phase> ended;
    private final ReplicaTimes times;
    private final List<Call> open = new ArrayList<>();
    private final Map<NodeId, BallotReply> replies = new LinkedHashMap<>();
    private final Set<NodeId> asked = new HashSet<>();
    private final List<RingMember> deferred = new ArrayList<>();
    private Cancellable deferral = () -> {};
    private Consumer<RingMember> ask;
    private boolean isRead;
    private boolean isImpatient;
    private final FullDisks full = new FullDisks();
    private long deadlineNanos;
    private long highestRefusal;
    private long beganNanos;
    private Optional<RingMember> source = Optional.empty();
    private Optional<List<AcceptorState>> states = Optional.empty();
    private Cancellable timer = () -> {};

    /** @param ended is called once and never before {@link #start} returns, unless the phase is closed */
    Phase(
            NodeContext node,
            InFlightOperation proposer,
            Placement placement,
            VoteRecords records,
            Consumer<Phase> ended) {
        this.records = records;
        this.times = records.targets().reads().times();
        this.proposer = proposer;
        this.node = node;
        this.placement = placement;
        this.ended = ended;
    }

    /** Whether enough owners are not marked down. */
    static boolean isPossible(NodeContext node, Placement placement) {
        return isMajority(placement, node::isReachable);
    }

    /**
     * @param isFrugal whether one owner's copy of a large value is enough, and the owners that keep a moving key are asked first
     * @param usualMillis how long such a phase usually takes at most
     */
    void start(
            String keyspace,
            byte[] key,
            byte[] record,
            SpaceClaim claim,
            boolean isFrugal,
            long usualMillis,
            long timeoutMillis) {
        source = isFrugal && claim == SpaceClaim.ORDINARY ? records.sourceIn(keyspace, placement) : Optional.empty();
        beganNanos = node.now();
        deadlineNanos = beganNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        isRead = record.length == 0;
        ask = owner -> {
            long now = node.now();
            TimeLeft left = TimeLeft.until(deadlineNanos, now);
            long id = node.requests().register(owner.node(), reply -> {
                BallotReply vote = voteIn(owner, reply);
                // An owner that refuses counts as silent, so that later reads prefer the others.
                if (isRead && isVote(vote)) {
                    times.answered(owner.node(), now, node.now());
                }
                onReply(keyspace, owner, vote);
            });
            open.add(new Call(id, owner.node(), now));
            if (isRead) {
                times.asked(owner.node(), now);
            }
            Message request;
            if (claim != SpaceClaim.ORDINARY) {
                request = new Reserve.Ballot(id, placement.epoch(), left, keyspace, key, record);
            } else if (source.isPresent() && !source.get().node().equals(owner.node())) {
                request = new BriefBallotRequest(id, placement.epoch(), left, keyspace, key, record);
            } else {
                request = new BallotRequest(id, placement.epoch(), left, keyspace, key, record);
            }
            if (node.send(owner, request)) {
                asked.add(owner.node());
            }
        };
        long usualNanos = TimeUnit.MILLISECONDS.toNanos(usualMillis);
        ReadTargets.Spare spare = isRead || isFrugal
                ? records.targets().spare(placement, source, isRead, usualNanos, deadlineNanos - beganNanos)
                : ReadTargets.Spare.NONE;
        deferred.addAll(spare.owners());
        for (RingMember owner : placement.writers()) {
            if (node.isReachable(owner) && !isDeferred(owner)) {
                ask.accept(owner);
            }
        }
        if (!isMajority(placement, owner -> asked.contains(owner.node()))) {
            askDeferred();
        }
        if (!deferred.isEmpty()) {
            deferral = node.loop().schedule(spare.afterNanos(), this::askDeferred);
        }
        timer = node.after(isMajority(placement, this::mayStillVote) ? timeoutMillis : 0, this::end);
    }

    private void askDeferred() {
        deferred.forEach(ask);
        deferred.clear();
    }

    FullDisks full() {
        return full;
    }

    /** Whether the owners that were to be asked have no majority without the full ones. */
    boolean lacksSpace() {
        return !full.isEmpty()
                && !isMajority(
                        placement,
                        owner -> (asked.contains(owner.node()) || isDeferred(owner)) && !full.contains(owner.node()));
    }

    /** Whether no owner has stored the record or ever will. */
    boolean isRefusedByAll() {
        return full.haveRefusedAll(asked.size());
    }

    /** The highest promise for which an owner refused, or 0. */
    long highestRefusal() {
        return highestRefusal;
    }

    /** The states of a majority that has voted; empty if the phase has failed. */
    Optional<List<AcceptorState>> states() {
        return states;
    }

    Receipt receipt(Guarantee guarantee) {
        List<ReplicaAnswer> answers =
                placement.writers().stream().map(this::answerOf).toList();
        ReplicaSet owners = placement.replicas().read();
        int votes = (int) owners.list().owners().stream().filter(this::hasVoted).count();
        return new Receipt(guarantee, placement.epoch(), owners.copies(), owners.majority(), votes, answers);
    }

    void close() {
        deferral.cancel();
        timer.cancel();
        for (Call call : open) {
            node.requests().forget(call.id());
            if (isRead && !replies.containsKey(call.owner())) {
                times.leftOpen(call.id(), call.owner(), call.sentNanos());
            }
        }
        open.clear();
    }

    private ReplicaAnswer answerOf(RingMember owner) {
        BallotReply reply = replies.get(owner.node());
        ReplicaAnswer.Outcome outcome;
        if (reply == null) {
            outcome = asked.contains(owner.node()) ? ReplicaAnswer.Outcome.UNKNOWN : ReplicaAnswer.Outcome.NOT_ASKED;
        } else if (reply.status().isDone() && reply.promised() == 0) {
            outcome = hasVoted(owner) ? ReplicaAnswer.Outcome.ACKNOWLEDGED : ReplicaAnswer.Outcome.NOT_ADMITTED;
        } else {
            outcome = ReplicaAnswer.Outcome.REFUSED;
        }
        Durability reached = node.effective(Durability.SYNCED);
        String durability = hasVoted(owner) && reached != Durability.SYNCED ? reached.name() : "";
        return new ReplicaAnswer(
                owner.node().name(), ReplicaAnswer.Role.OWNER, outcome, durability, owner.rack(), hasVoted(owner));
    }

    private BallotReply voteIn(RingMember owner, Message reply) {
        if (reply instanceof Reserve.Refusal refusal) {
            full.add(owner.node(), refusal.reason(), refusal.isFinal());
            return new BallotReply(refusal.requestId(), ReplicaStatus.OVERLOADED, 0, 0, new byte[0]);
        }
        return (BallotReply) reply;
    }

    private void onReply(String keyspace, RingMember owner, BallotReply reply) {
        records.note(keyspace, reply.record());
        // A late vote must not count even if the timer is later still: repair relies on the limit of a phase.
        // Without memory for its record, the round is tried again after a pause.
        if (node.now() - deadlineNanos > 0 || !node.inFlight().mayKeep(proposer, reply.record().length)) {
            end();
            return;
        }
        replies.put(owner.node(), reply);
        if (!hasVoted(owner)) {
            askDeferred();
        }
        node.learnIfRefused(owner, reply.status());
        highestRefusal = Math.max(highestRefusal, reply.promised());

        boolean mayBeRefusedByAll = replies.size() < asked.size() && full.haveRefusedAll(replies.size());
        if (isMajority(placement, this::hasVoted)) {
            onMajority();
        } else if (!isMajority(placement, this::mayStillVote) && !mayBeRefusedByAll) {
            end();
        } else if (highestRefusal != 0 && !isImpatient && !mayKeepersDecide()) {
            isImpatient = true;
            timer.cancel();
            timer = node.after(PATIENCE_MILLIS, this::end);
        }
    }

    /** The other owners of a moving key may not know whose turn it is, so their refusals say nothing about those that keep it. */
    private boolean mayKeepersDecide() {
        return placement.isMoving()
                && isMajority(placement, owner -> records.targets().isKeeper(placement, owner) && mayStillVote(owner));
    }

    private void onMajority() {
        Map<NodeId, byte[]> votes = new LinkedHashMap<>();
        replies.forEach((owner, reply) -> {
            if (isVote(reply)) {
                votes.put(owner, reply.record());
            }
        });
        states = records.statesOf(votes, source);
        if (states.isPresent()
                || source.filter(owner -> !replies.containsKey(owner.node())).isEmpty()) {
            end();
        } else {
            timer.cancel();
            timer = node.after(Math.max(VALUE_MILLIS, node.millisSince(beganNanos)), this::end);
        }
    }

    private void end() {
        close();
        ended.accept(this);
    }

    private boolean hasVoted(RingMember owner) {
        BallotReply reply = replies.get(owner.node());
        return reply != null && isVote(reply) && reply.storeId() == owner.storeId();
    }

    private boolean isDeferred(RingMember owner) {
        return deferred.stream().anyMatch(other -> other.node().equals(owner.node()));
    }

    private boolean mayStillVote(RingMember owner) {
        return hasVoted(owner)
                || isDeferred(owner)
                || asked.contains(owner.node()) && !replies.containsKey(owner.node());
    }

    private static boolean isVote(BallotReply reply) {
        return reply.status() == ReplicaStatus.DONE && reply.promised() == 0;
    }

    private static boolean isMajority(Placement placement, Predicate<RingMember> counts) {
        return Majority.inEach(placement.replicas().write(), counts);
    }
}
