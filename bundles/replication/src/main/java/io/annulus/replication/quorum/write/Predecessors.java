package io.annulus.replication.quorum.write;

import io.annulus.api.ReadOptions;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.read.GetCommand;
import io.annulus.replication.quorum.read.ReadOutcome;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.spi.message.ReadReply;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.loop.Completions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out what other owners hold before a write is composed. An overwrite asks the rest of a majority, because one that learned of its
 * predecessors afterwards could erase a concurrent put, or bring back a deleted value. An update asks the owners that have ordered the key's
 * updates until now, if they are still reachable. Owned by the event loop.
 */
final class Predecessors {

    /** After this time, plus a multiple of the owner's usual latency, an overwrite turns to a whole read, which hedges, and an update asks again. */
    private static final int PATIENCE_MILLIS = 25;

    /** Under overload every reply is slow, and whole reads would add to it. */
    private static final int LATENCY_FACTOR = 4;

    /** The part of a write's time that it spends at most on finding its predecessors. */
    private static final int TIME_PARTS = 3;

    private final NodeContext node;
    private final LocalReplica local;
    private final Reads reads;
    private final OutlineExchange exchange;
    private final RecordComposer composer;
    private final PutCoordinator.Parts parts;

    Predecessors(PutCoordinator.Parts parts, OutlineExchange exchange) {
        this.node = parts.node();
        this.local = parts.local();
        this.reads = parts.reads();
        this.composer = parts.composer();
        this.parts = parts;
        this.exchange = exchange;
    }

    /** Passes a write on to the coordinator, at once if it needs no question. With {@code maxVersionsBehind}, the coordinator reads by itself. */
    void find(Put put, Placement placement) {
        WriteIntent intent = put.command().intent();
        if (intent == WriteIntent.PLAIN && !put.keyspace().rules().isBounded()) {
            new Search(put, placement).beforeOverwrite();
        } else if (intent.isUpdate()
                && (placement.isMoving() || !node.isSelf(placement.readers().get(0)))) {
            new Search(put, placement).beforeUpdate();
        } else {
            new PutCoordinator(parts, put).start(placement);
        }
    }

    /** The questions of one write. */
    private final class Search extends InFlightOperation {
        private final Put put;
        private final PutCommand command;
        private final Placement placement;
        private final long startNanos = node.now();
        private final List<Cancellable> questions = new ArrayList<>(2);
        private Optional<byte[]> known = Optional.empty();
        private int awaited;

        Search(Put put, Placement placement) {
            this.put = put;
            this.command = put.command();
            this.placement = placement;
        }

        /** This node's record is the first reply, which the key's chain reads, unless that has read it before the write was called. */
        void beforeOverwrite() {
            int majority = placement.replicas().read().majority();
            int[] order = reads.order(placement.readers());
            if (order.length < majority) {
                proceedBlindly();
            } else if (needsWholeRead()) {
                read();
            } else if (isReadEnough()) {
                known = Optional.of(composer.versioning().recordOf(command.seen()));
                proceed(put.completion());
            } else {
                List<RingMember> owners = new ArrayList<>(majority);
                int others = 0;
                for (int index : order) {
                    RingMember owner = placement.readers().get(index);
                    if (node.isSelf(owner)
                            ? parts.chains().isOpen(put.keyspace().table(), command.key())
                            : ++others < majority) {
                        owners.add(owner);
                    }
                }
                ask(owners, this::read);
            }
        }

        /** The context of a key that was never overwritten does not say how its values rank. */
        private boolean isReadEnough() {
            return command.replacement().hasRead()
                    && (command.seen().length == 0 || composer.versioning().isRankedContext(command.seen()));
        }

        /** A write with an id may keep what it finds, and a listener gets what is removed, so both need the values. */
        private boolean needsWholeRead() {
            return command.writeId().isPresent()
                    || composer.hasListeners()
                    || placement.isMoving()
                    || !local.eligibility().countsForReads(put.keyspace(), command.token(), placement)
                    || reads.mayBeHinted(put.keyspace(), placement);
        }

        void beforeUpdate() {
            List<RingMember> earlier = Stream.concat(
                            before(placement.readers()),
                            before(placement.replicas().write().get(0).list().owners()))
                    .distinct()
                    .filter(node::isReachable)
                    .toList();
            ask(
                    node.millisSince(startNanos) < command.timeoutMillis() / TIME_PARTS ? earlier : List.of(),
                    this::beforeUpdate);
        }

        private Stream<RingMember> before(List<RingMember> owners) {
            return owners.stream().takeWhile(owner -> !node.isSelf(owner));
        }

        private void ask(List<RingMember> owners, Runnable late) {
            if (owners.isEmpty()) {
                proceed(put.completion());
                return;
            }
            awaited = owners.size();
            long usualMillis =
                    reads.times().expectedNanos(owners.get(owners.size() - 1).node(), node.now()) / 1_000_000;
            node.inFlight()
                    .begin(
                            this,
                            Math.min(
                                    PATIENCE_MILLIS + LATENCY_FACTOR * usualMillis,
                                    command.timeoutMillis() / TIME_PARTS),
                            () -> {
                                end();
                                late.run();
                            });
            for (int i = 0; i < owners.size() && isUnderway(); i++) {
                questions.add(exchange.ask(owners.get(i), put, placement.epoch(), this::onReply));
            }
        }

        /** An owner that cannot answer orders no updates either, unless it lacks the ring in which it has stopped. */
        private void onReply(ReadReply reply) {
            if (!isUnderway()) {
                return;
            }
            known = composer.join(known, reply.record());
            if (reply.status() != ReplicaStatus.DONE && !command.intent().isUpdate()) {
                end();
                read();
            } else if (reply.status() != ReplicaStatus.WRONG_EPOCH && --awaited == 0) {
                end();
                proceed(put.completion());
            }
        }

        private void read() {
            GetCommand read = new GetCommand(
                    command.token(), command.key(), ReadOptions.quorum(), (int) Math.max(1, leftMillis() / TIME_PARTS));
            reads.getWithStandIns(
                    put.keyspace(),
                    placement,
                    command.writeId().isPresent() || composer.hasListeners() ? read : read.outlined(),
                    Completion.of(this::onRead, this::onReadFailed));
        }

        private void onRead(ReadOutcome outcome) {
            known = composer.join(known, outcome.record());
            proceed(put.completion());
        }

        private void onReadFailed(Throwable cause) {
            if (Failures.mayAskLess(cause) && !node.isClosed()) {
                proceedBlindly();
            } else {
                put.completion().onFailure(cause);
            }
        }

        /** The write wins by its time over what it has not seen. */
        private void proceedBlindly() {
            proceed(Completions.then(
                    put.completion(), outcome -> put.completion().onResult(outcome.asBlind())));
        }

        private void proceed(Completion<PutOutcome> receiver) {
            if (node.ring().epoch() == placement.epoch()) {
                new PutCoordinator(parts, put.knowing(known, leftMillis(), receiver)).start(placement);
            } else {
                put.handBack(leftMillis());
            }
        }

        @Override
        public void abandon() {
            if (end()) {
                put.abandon();
            }
        }

        private boolean end() {
            questions.forEach(Cancellable::cancel);
            questions.clear();
            return node.inFlight().ended(this);
        }

        private long leftMillis() {
            return command.timeoutMillis() - node.millisSince(startNanos);
        }
    }
}
