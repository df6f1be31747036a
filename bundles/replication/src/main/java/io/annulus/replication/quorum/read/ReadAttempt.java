package io.annulus.replication.quorum.read;

import io.annulus.api.AnnulusException;
import io.annulus.api.Receipt;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.node.context.RingInUse;
import io.annulus.replication.quorum.ReadQuorum;
import io.annulus.replication.quorum.Verdict;
import io.annulus.replication.replica.Answer;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.Versioning;
import io.annulus.support.loop.MachineState;
import io.annulus.support.peer.Majority;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One read under one ring. It asks the best replica for the record and R - 1 others for digests, and fetches and joins
 * the records if they differ. An atomic or default read returns once a majority of every write set holds the result. Any other
 * read repairs stale replicas after it has returned. Owned by the event loop.
 */
final class ReadAttempt {

    private enum State implements MachineState<State> {
        /** Waits for R answers and the records behind their digests. */
        READING,
        /** An atomic or default read waits until a majority of the owners holds the result. */
        WRITING_BACK,
        /** The attempt has succeeded, failed or been replaced. */
        DONE;

        @Override
        public boolean mayBecome(State next) {
            return next == DONE || this == READING && next == WRITING_BACK;
        }
    }

    private static final byte[] NOTHING = new byte[0];

    private final NodeContext node;
    private final Versioning versioning;
    private final ReadPlan plan;
    private final Hedging hedging;
    private final ReadRepairs repairs;
    private final ReplicaLink link;
    private final GetCoordinator coordinator;
    private final Placement placement;
    private final GetCommand command;
    private final List<RingMember> owners;
    private final ReadQuorum quorum;

    /** By owner; null until it has answered, and after it has failed. */
    private final Answer[] answers;

    private State state = State.READING;

    /** The reachable owners, best first. The first {@link #asked} of them have been asked. */
    private int[] order;

    private int asked;

    /** One bit for each owner whose record is being fetched. */
    private long fetching;

    /** Owners known to hold the result; only a read that writes back tracks them. */
    private Set<NodeId> holders = Set.of();

    private Optional<byte[]> joined = Optional.empty();
    private long startNanos;
    private boolean corrupt;
    private boolean lacking;
    private boolean waitsForRing;
    private Cancellable hedge = () -> {};

    ReadAttempt(
            NodeContext node,
            Versioning versioning,
            ReadPlan plan,
            Hedging hedging,
            ReadRepairs repairs,
            ReplicaLink link,
            GetCoordinator coordinator) {
        this.node = node;
        this.versioning = versioning;
        this.plan = plan;
        this.hedging = hedging;
        this.repairs = repairs;
        this.link = link;
        this.coordinator = coordinator;
        this.placement = link.placement();
        this.command = link.command();
        this.owners = placement.readers();
        this.answers = new Answer[owners.size()];
        this.quorum = command.quorum(link.keyspace(), placement);
    }

    /** @param digests whether all but the first replica are asked only for a digest */
    void start(boolean digests) {
        startNanos = node.now();
        order = plan.order(owners, command.token());
        if (placement.isMoving() && mustNotGoBack()) {
            order = plan.stayingFirst(placement, order);
        }
        quorum.askOnly(order);
        if (quorum.verdict() == Verdict.IMPOSSIBLE) {
            fail();
            return;
        }
        for (int i = 0; i < quorum.required() && state == State.READING; i++) {
            askNext(digests && i > 0);
        }
        hedgeLater();
        step();
        hedging.probe(link);
    }

    /** Fails the attempt because its deadline has expired or the node is closing. */
    void giveUp() {
        if (state != State.DONE) {
            fail();
        }
    }

    /** Whether the read must restart under another ring, because its owners changed or a replica rejected its epoch. */
    boolean isOutdatedBy(Placement next) {
        return next.epoch() != placement.epoch() && (waitsForRing || placement.isOutdatedBy(next));
    }

    /** Whether a replica rejected this attempt's epoch and this node now uses another one. */
    boolean wasRefusedUnderOther(long epoch) {
        return waitsForRing && epoch != placement.epoch();
    }

    Placement placement() {
        return placement;
    }

    void resendTo(NodeId restarted) {
        link.resendTo(restarted);
    }

    /** Stops without notifying the coordinator. */
    void close() {
        state = state.to(State.DONE);
        hedge.cancel();
        link.close();
    }

    /**
     * The first hedge follows the usual latency and needs budget. Later ones follow the longest wait and need none,
     * because a replica that is silent for so long has probably failed.
     */
    private void hedgeLater() {
        long usual = link.keyspace().readTimes().nanos(quorum.required());
        if (usual == 0 || usual >= hedging.longestNanos()) {
            hedgeAfter(hedging.longestNanos(), false);
        } else {
            hedgeAfter(Math.max(usual, Hedging.LEAST_NANOS), true);
        }
    }

    private void hedgeAfter(long nanos, boolean needsBudget) {
        if (canAskMore()) {
            hedge = node.loop().schedule(nanos, () -> {
                if (!needsBudget || mayHedgeEarly() && hedging.budget().takeForRead()) {
                    askNext(false);
                }
                hedgeAfter(hedging.longestNanos(), false);
                step();
            });
        }
    }

    private boolean mayHedgeEarly() {
        return canAskMore() && !plan.isLastResort(owners.get(order[asked]));
    }

    private boolean canAskMore() {
        return state == State.READING && asked < order.length;
    }

    private void askNext(boolean digestOnly) {
        while (asked < order.length) {
            int replica = order[asked++];
            quorum.asked(replica);
            if (link.read(owners.get(replica), digestOnly, answer -> onAnswer(replica, answer))) {
                return;
            }
            quorum.notAsked(replica);
        }
    }

    private void onAnswer(int replica, Answer answer) {
        if (state != State.READING || coordinator.refuseIfFull(answer.record().orElse(NOTHING).length)) {
            return;
        }
        fetching &= ~(1L << replica);
        boolean first = quorum.isAwaited(replica);
        if (answer.status() == ReplicaStatus.WRONG_EPOCH) {
            refusedForEpoch(replica);
        } else if (!answer.isDone()) {
            corrupt |= answer.status() == ReplicaStatus.CORRUPT;
            answers[replica] = null;
            quorum.refused(replica);
            askNext(false);
        } else {
            answers[replica] = answer;
            if (answer.status() == ReplicaStatus.NOT_ADMITTED && first) {
                quorum.answered(replica, false);
                askNext(false);
            }
        }
        step();
    }

    /** The replica stays awaited, because the read restarts as soon as this node has a newer ring, and otherwise asks it again. */
    private void refusedForEpoch(int replica) {
        answers[replica] = null;
        waitsForRing = true;
        if (!coordinator.restartIfOutdated()) {
            node.after(RingInUse.REFUSAL_PAUSE_MILLIS, () -> {
                if (state == State.READING) {
                    link.read(owners.get(replica), false, answer -> onAnswer(replica, answer));
                }
            });
            askNext(false);
        }
    }

    private void step() {
        if (state != State.READING) {
            return;
        }
        int unresolved = resolve();
        switch (quorum.verdict()) {
            case PENDING -> {
                if (quorum.received() + unresolved >= quorum.required()) {
                    fetchUnresolved();
                }
            }
            case IMPOSSIBLE -> fail();
            case REACHED -> conclude();
        }
    }

    /** Counts each answer whose record has arrived from any replica. Returns the number of the others. */
    private int resolve() {
        int unresolved = 0;
        for (int i = 0; i < answers.length; i++) {
            if (answers[i] == null || !quorum.isAwaited(i)) {
                continue;
            }
            if (answers[i].present() && !hasRecord(answers[i].digest())) {
                unresolved++;
            } else if (answers[i].status() == ReplicaStatus.IN_DOUBT) {
                quorum.answeredInDoubt(i);
            } else {
                quorum.answered(i, true);
            }
        }
        return unresolved;
    }

    private boolean hasRecord(long digest) {
        for (Answer answer : answers) {
            if (answer != null && answer.record().isPresent() && answer.digest() == digest) {
                return true;
            }
        }
        return false;
    }

    /** Fetches one record for each unknown digest. */
    private void fetchUnresolved() {
        for (int i = 0; i < answers.length && state == State.READING; i++) {
            int replica = i;
            if (answers[i] != null && quorum.isAwaited(i) && !isFetching(answers[i].digest())) {
                fetching |= 1L << replica;
                if (!link.read(owners.get(replica), false, answer -> onAnswer(replica, answer))) {
                    onAnswer(replica, Answer.failed(ReplicaStatus.FAILED));
                }
            }
        }
    }

    private boolean isFetching(long digest) {
        for (int i = 0; i < answers.length; i++) {
            if ((fetching >>> i & 1) != 0 && answers[i].digest() == digest) {
                return true;
            }
        }
        return false;
    }

    private boolean mustNotGoBack() {
        return command.atomic() || command.seeksLatest(placement);
    }

    /** A default read does not fail only because the future owners of a moving key are down. */
    private boolean writesBack() {
        return command.atomic()
                || command.seeksLatest(placement)
                        && !command.outline()
                        && (!placement.isMoving()
                                || Majority.inEach(placement.replicas().write(), node::isReachable));
    }

    private void conclude() {
        if (quorum.isInDoubt() && mustNotGoBack()) {
            fail();
            return;
        }
        link.keyspace().readTimes().took(quorum.required(), node.now() - startNanos);
        try {
            joined = join();
            lacking = !versioning.covers(joined, NOTHING, command.floor());
        } catch (CorruptRecordException e) {
            corrupt = true;
            fail();
            return;
        }
        if (lacking) {
            askAll();
            return;
        }
        long stale = joined.isPresent() && !command.outline() ? staleReplicas(joined.get()) : 0;
        boolean mayBeOnMinority = stale != 0 || placement.isMoving() && joined.isPresent();
        if (mayBeOnMinority && writesBack() && !isHeldByMajority(stale)) {
            writeBack();
        } else if (deliver()) {
            for (long left = stale; left != 0; left &= left - 1) {
                repairs.start(link.fresh(), owners.get(Long.numberOfTrailingZeros(left)), joined.orElseThrow());
            }
        }
    }

    /** The replies are behind the client's session, so all other owners are asked too. */
    private void askAll() {
        fetchUnresolved();
        while (canAskMore()) {
            askNext(false);
        }
        if (state == State.READING && !quorum.awaitsAny()) {
            close();
            coordinator.onBehindSession(failure(State.READING));
        }
    }

    private Optional<byte[]> join() {
        Optional<byte[]> all = command.hinted();
        for (Answer answer : answers) {
            if (answer != null && answer.record().isPresent()) {
                all = all.isEmpty()
                        ? answer.record()
                        : Optional.of(versioning.join(all.get(), answer.record().get()));
            }
        }
        return all;
    }

    /** One bit for each replica that answered and is not known to hold the result. */
    private long staleReplicas(byte[] result) {
        long digest = digestOf(result);
        long stale = 0;
        for (int i = 0; i < answers.length; i++) {
            Answer answer = answers[i];
            if (answer != null
                    && (!answer.present()
                            || answer.digest() != digest
                            || answer.status() == ReplicaStatus.NOT_ADMITTED)) {
                stale |= 1L << i;
            }
        }
        return stale;
    }

    /** The result is usually one of the received arrays, whose digest is known. */
    private long digestOf(byte[] result) {
        for (Answer answer : answers) {
            if (answer != null && answer.record().orElse(null) == result) {
                return answer.digest();
            }
        }
        return versioning.digest(result);
    }

    private boolean isHeldByMajority(long stale) {
        holders = new HashSet<>();
        for (int i = 0; i < answers.length; i++) {
            if (answers[i] != null && (stale >>> i & 1) == 0) {
                holders.add(owners.get(i).node());
            }
        }
        return placement.isMajority(holders);
    }

    /** Sends the result to every owner of a write set that is not known to hold it. */
    private void writeBack() {
        state = state.to(State.WRITING_BACK);
        hedge.cancel();
        WriteBack copies = new WriteBack(node, link, joined.orElseThrow(), this::onWrittenBack);
        for (RingMember owner : placement.writers()) {
            if (state == State.WRITING_BACK && !holders.contains(owner.node()) && node.isReachable(owner)) {
                copies.sendTo(owner);
            }
        }
    }

    private void onWrittenBack(RingMember owner, ReplicaStatus status) {
        if (state != State.WRITING_BACK) {
            return;
        }
        if (status == ReplicaStatus.WRONG_EPOCH) {
            waitsForRing = true;
            coordinator.restartIfOutdated();
        } else if (status == ReplicaStatus.DONE) {
            holders.add(owner.node());
            if (placement.isMajority(holders)) {
                deliver();
            }
        }
    }

    /** Returns false if this node has left the attempt's ring, in which case the read has restarted instead. */
    private boolean deliver() {
        if (coordinator.restartIfOutdated()) {
            return false;
        }
        close();
        if (command.atomic()) {
            quorum.writtenBack();
        }
        coordinator.onResult(new ReadOutcome(joined, quorum.receipt(placement.epoch())));
        return true;
    }

    private void fail() {
        State failedIn = state;
        close();
        coordinator.onFailure(failure(failedIn));
    }

    private AnnulusException failure(State failedIn) {
        Receipt receipt = quorum.receipt(placement.epoch());
        if (quorum.isInDoubt() && mustNotGoBack()) {
            return ReadErrors.inDoubt(receipt);
        }
        if (failedIn == State.WRITING_BACK) {
            return ReadErrors.notWrittenBack(receipt, holders, placement.writers());
        }
        if (lacking) {
            return ReadErrors.behindSession(receipt);
        }
        return corrupt ? ReadErrors.corrupt(receipt) : ReadErrors.tooFew(receipt, node.membership());
    }
}
