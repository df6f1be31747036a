package io.annulus.replication.quorum.write;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.version.Dot;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.read.GetCommand;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.Purpose;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.Stamp;
import io.annulus.support.loop.MachineState;
import java.util.Optional;
import java.util.function.Function;

/**
 * Coordinates one put or delete on this node: waits until the record can be composed, then hands it to a
 * {@link WriteOperation}. Owned by the event loop.
 *
 * <ul>
 *   <li>A last-write-wins write is composed at once, on any node.
 *   <li>A causal write on an owner waits in the key's chain for the latest local record.
 *   <li>A causal write on a stand-in, or on an owner that cannot read its record, becomes a delta.
 *   <li>With {@code maxVersionsBehind}, a write first reads a majority, and so sees the count of every acknowledged write. If the count is at the
 *       bound, every owner must take that record before the write is composed.
 * </ul>
 */
final class PutCoordinator extends InFlightOperation implements KeyChains.Composer, Completion<Receipt> {

    /** What all coordinators of a node share. */
    record Parts(
            NodeContext node,
            LocalReplica local,
            RecordComposer composer,
            KeyChains chains,
            CarriedBytes carried,
            Reads reads,
            UpdateTurns turns,
            Writes writes) {}

    private enum State implements MachineState<State> {
        /** Checks the write and composes its record, without waiting. */
        COMPOSING,
        /** Waits in the key's chain for the latest local record. */
        QUEUED,
        /** Reads from other owners what the client's session has seen and this node lacks, or the count of unsettled writes. */
        FETCHING,
        /** Waits until every owner holds the earlier writes. */
        SETTLING,
        /** Waits until this node has reserved more dots on disk, or has checked its data directory. */
        RESERVING,
        /** The write operation has the record and will complete the caller. */
        REPLICATING,
        /** The write was refused or handed back before it had any effect. */
        REFUSED;

        @Override
        public boolean mayBecome(State next) {
            return switch (this) {
                case COMPOSING -> next != COMPOSING;
                case QUEUED -> next == COMPOSING;
                case FETCHING, SETTLING -> next == QUEUED || next == REFUSED;
                case RESERVING -> next == QUEUED || next == COMPOSING;
                case REPLICATING, REFUSED -> false;
            };
        }
    }

    private static final int RESERVATION_POLL_MILLIS = 5;

    private final NodeContext node;
    private final LocalReplica local;
    private final RecordComposer composer;
    private final KeyChains chains;
    private final Parts parts;
    private final Put put;
    private final KeyspaceState keyspace;
    private final PutCommand command;
    private final long startNanos;
    private State state = State.COMPOSING;
    private Placement placement;
    private WriteOperation write;
    private RecordComposer.Composed composed;
    private Optional<byte[]> fetched = Optional.empty();

    /** Whether the count of unsettled writes came from a range in doubt, where it may be too low. */
    private boolean isCountInDoubt;

    PutCoordinator(Parts parts, Put put) {
        this.parts = parts;
        this.node = parts.node();
        this.local = parts.local();
        this.composer = parts.composer();
        this.chains = parts.chains();
        this.put = put;
        this.keyspace = put.keyspace();
        this.command = put.command();
        this.startNanos = node.now();
    }

    /** Starts the write under a placement against which its W has been checked. */
    void start(Placement first) {
        if (!prepare(first)) {
            return;
        }
        if (composer.hasExpiredId(keyspace, command)) {
            refuse(Failures.expiredId(command.writeId().orElseThrow(), nobodyAsked()));
        } else if (keyspace.settings().mode() != KeyspaceMode.CAUSAL) {
            replicate(dot -> composer.register(keyspace, command, dot), write::append);
        } else if (keyspace.rules().isBounded()) {
            startBounded();
        } else if (isCurrentOwner()) {
            enterChain();
        } else if (!writeDelta()) {
            refuse(new GuaranteeNotMetException(
                    "No owner of the key is reachable, and a stand-in cannot determine which versions the"
                            + " session has seen. The write was not applied."
                            + " Pass the context of the last result, or restart the owners.",
                    Effect.NOT_APPLIED,
                    nobodyAsked()));
        }
    }

    private boolean isCurrentOwner() {
        return placement.isReader(node.self()) && local.eligibility().allows(Purpose.BUILD_WRITE);
    }

    private void startBounded() {
        ReplicaSet owners = placement.replicas().read();
        if (Acks.required(owners, command.acks()) < owners.majority()) {
            refuse(new LimitExceededException(
                    "Keyspace '" + keyspace.name() + "' has maxVersionsBehind, so W must be at least "
                            + owners.majority() + ". The write was not applied. Use WriteOptions.quorum().",
                    nobodyAsked()));
        } else if (isCurrentOwner()) {
            fetch();
        } else {
            refuse(new UnavailableException(
                    "Node " + node.self()
                            + " cannot count the key's writes. The write was not applied. Use another node.",
                    nobodyAsked()));
        }
    }

    /** Brings a record to every owner, and then composes the write with its counts reset. */
    private void settle(byte[] record) {
        state = state.to(State.SETTLING);
        int millis = (int) Math.max(1, leftMillis() * 3 / 4);
        WriteOperation copy = newOperation(PutCommand.toAllOwners(command.token(), command.key(), millis));
        Completion<Receipt> copied = Completion.of(
                receipt -> {
                    fetched = Optional.of(composer.versioning().settled(record));
                    isCountInDoubt = false;
                    enterChain();
                },
                cause -> refuse(WriteErrors.ownerBehind(
                        keyspace, Failures.notApplied(cause, nobodyAsked()).receipt())));
        copy.refusal().ifPresentOrElse(copied::onFailure, () -> copy.start(record, millis, copy::append, copied));
    }

    @Override
    public Optional<byte[]> compose(Optional<byte[]> latest) {
        if (node.isClosed()) {
            // The end of an abandoned write can resume a chain that waited for room.
            abandon();
            return latest;
        }
        dequeued();
        if (!isStillMine() || !acceptsWriteId() || latest.isPresent() && !mayBuildOn(latest.get())) {
            return latest;
        }
        Optional<byte[]> base;
        try {
            base = composer.join(
                    composer.join(latest, fetched),
                    command.intent() == WriteIntent.PLAIN ? put.known() : Optional.empty());
            if (!composer.coversSession(base, command)) {
                fetch();
                return latest;
            }
            if (keyspace.rules().isBounded()
                    && base.isPresent()
                    && (isCountInDoubt
                            || composer.versioning().unsettled(base.get())
                                    >= keyspace.rules().maxVersionsBehind())) {
                settle(base.get());
                return latest;
            }
            if (command.intent().isUpdate()
                    && !parts.turns().admits(put, composer.join(base, put.known()), leftMillis())) {
                state = state.to(State.REFUSED);
                return latest;
            }
        } catch (CorruptRecordException e) {
            refuse(Failures.notApplied(e, nobodyAsked()));
            return latest;
        }
        boolean inDoubt = local.eligibility().isInDoubt(keyspace, command.token());
        boolean accepted = replicate(
                dot -> composer.onTop(keyspace, command, dot, base, placement, inDoubt),
                (record, done) -> new ChainAppend(parts, put, done).start(write, record));
        if (!accepted) {
            return latest;
        }
        return composer.join(command.isDelta() ? base : Optional.empty(), Optional.of(composed.record()));
    }

    @Override
    public void latestFailed(Throwable cause) {
        dequeued();
        if (!(cause instanceof CorruptDataException) || !writeDelta()) {
            refuse(Failures.notApplied(cause, Receipt.none(0)));
        }
    }

    @Override
    public void abandon() {
        stopWaiting(new StoreClosedException("The node is stopping.", nobodyAsked()));
    }

    /** The write operation has reached its quorum. */
    @Override
    public void onResult(Receipt receipt) {
        ended();
        composer.reportRemoved(put, composed);
        put.completion()
                .onResult(new PutOutcome(
                        composed.stamp().dot(),
                        composed.stamp().timestamp(),
                        composed.siblings(),
                        composed.context(),
                        write.isDiscarded() || composed.isLate(),
                        receipt));
    }

    /** The write operation has failed. An unknown outcome gets a write id if the owners can resolve it. */
    @Override
    public void onFailure(Throwable cause) {
        ended();
        if (cause instanceof OutcomeUnknownException) {
            composer.reportRemoved(put, composed);
        }
        if (cause instanceof OutcomeUnknownException unknown && write.canBeSettled()) {
            // An id keeps the epoch in which it was issued, even when it is retried under a later ring.
            long issuedIn = command.writeId().map(WriteId::ringEpoch).orElse(placement.epoch());
            Stamp stamp = composed.stamp();
            WriteId id = new WriteId(stamp.dot().origin(), stamp.dot().sequence(), stamp.timestamp(), issuedIn);
            put.completion()
                    .onFailure(new OutcomeUnknownException(unknown.getMessage(), unknown.receipt(), Optional.of(id)));
        } else {
            put.completion().onFailure(cause);
        }
    }

    private void ended() {
        if (command.intent().isUpdate()) {
            parts.turns().written(put);
        }
        parts.carried().remove(carriedBytes());
    }

    private int carriedBytes() {
        return composed.record().length
                - (command.value().isPresent() ? command.value().get().length : 0);
    }

    /** Plans the write. Returns false, after refusing it, if too few replicas are reachable. */
    private boolean prepare(Placement next) {
        placement = next;
        write = newOperation(command);
        Optional<AnnulusException> refusal = write.refusal();
        if (refusal.isPresent()) {
            refuse(refusal.get());
        }
        return refusal.isEmpty();
    }

    private WriteOperation newOperation(PutCommand step) {
        WriteOperation operation = parts.writes().newOperation(keyspace, placement, step);
        if (command.value().isEmpty()) {
            operation.serveDelete();
        }
        return operation;
    }

    /** Returns false, without any effect, if the client's session has seen more than its context covers. A CRDT's delta and an update need the record. */
    private boolean writeDelta() {
        if (command.isDelta()) {
            refuse(DeltaWrites.refusal(command));
            return true;
        }
        if (command.intent().isUpdate()) {
            refuse(WriteErrors.cannotOrder(node.self(), nobodyAsked()));
            return true;
        }
        if (keyspace.rules().isBounded() || !composer.coversSession(put.known(), command)) {
            return false;
        }
        replicate(dot -> composer.delta(put, dot), write::append);
        return true;
    }

    /** The timer is set only if the write must wait. It keeps a quarter of the time for replication. */
    private void enterChain() {
        state = state.to(State.QUEUED);
        node.inFlight().begin(this);
        chains.enter(keyspace.table(), command.token(), command.key(), this);
        if (state == State.QUEUED) {
            node.inFlight().begin(this, Math.max(0, leftMillis() * 3 / 4), () -> stopWaiting(tooLate()));
        }
    }

    private void stopWaiting(AnnulusException cause) {
        if (state == State.QUEUED) {
            chains.leave(keyspace.table(), command.key(), this);
        }
        if (state == State.QUEUED || state == State.RESERVING) {
            dequeued();
            refuse(cause);
        }
    }

    private void dequeued() {
        state = state.to(State.COMPOSING);
        node.inFlight().ended(this);
    }

    /**
     * Reads what the session has seen, so that whoever sees this write also sees its predecessors. A quarter of the time
     * is kept for the reply to a node that forwarded the write.
     */
    private void fetch() {
        state = state.to(State.FETCHING);
        int millis = (int) Math.max(1, leftMillis() * 3 / 4);
        ReadOptions level = keyspace.rules().isBounded() ? ReadOptions.quorum() : ReadOptions.one();
        GetCommand read = new GetCommand(command.token(), command.key(), level, millis).after(command.floor());
        parts.reads()
                .get(
                        keyspace,
                        placement,
                        read,
                        Completion.of(
                                outcome -> {
                                    fetched = outcome.record();
                                    isCountInDoubt = outcome.receipt().admittedOwners()
                                            < outcome.receipt().required();
                                    enterChain();
                                },
                                this::refuse));
    }

    /** If the record may hold a deleted value, the write waits, goes on as a delta, or is refused. */
    private boolean mayBuildOn(byte[] latest) {
        if (local.eligibility().awaitsCheck(latest) && leftMillis() > 0) {
            state = state.to(State.RESERVING);
            node.inFlight().begin(this, RESERVATION_POLL_MILLIS, this::enterChain);
        } else if (local.eligibility().awaitsCheck(latest)) {
            refuse(tooLate());
        } else if (local.eligibility().mayUse(keyspace, command.token(), latest)) {
            return true;
        } else if (!writeDelta()) {
            refuse(new UnavailableException(
                    "Node " + node.self()
                            + " may hold deleted values of the key. The write was not applied. Use another node.",
                    nobodyAsked()));
        }
        return false;
    }

    /** Follows a ring change that happened in the queue. Returns false if the write was handed back or refused. */
    private boolean isStillMine() {
        if (node.ring().epoch() == placement.epoch()) {
            return true;
        }
        Placement next;
        try {
            next = node.ring().place(keyspace, command.token());
        } catch (AnnulusException e) {
            refuse(e);
            return false;
        }
        if (!next.isReader(node.self()) || command.intent().isUpdate()) {
            state = state.to(State.REFUSED);
            put.handBack(leftMillis());
            return false;
        }
        return prepare(next);
    }

    private boolean acceptsWriteId() {
        if (command.isFor(local, placement)) {
            return true;
        }
        refuse(WriteErrors.unknownId(node.self(), command, placement, nobodyAsked()));
        return false;
    }

    /** Composes the record and starts its replication. Returns whether this node's storage accepted it. */
    private boolean replicate(Function<Dot, RecordComposer.Composed> composition, LocalAppend append) {
        long left = leftMillis();
        if (left <= 0) {
            refuse(tooLate());
            return false;
        }
        Optional<Dot> dot = composer.nextDot(command);
        Optional<Dot> tallyDot = keyspace.rules().isBounded() ? composer.nextTallyDot() : dot;
        if (dot.isEmpty() || tallyDot.isEmpty()) {
            awaitReservation(left);
            return false;
        }
        try {
            composed = composition.apply(dot.get());
        } catch (AnnulusException e) {
            refuse(e);
            return false;
        }
        if (keyspace.rules().isBounded()) {
            composed = composed.with(composer.versioning().counted(composed.record(), tallyDot.get()));
        }
        if (command.intent().isUpdate()) {
            parts.turns().writing(put, composed.record());
        }
        parts.carried().add(carriedBytes());
        state = state.to(State.REPLICATING);
        return write.start(composed.record(), left, append, this);
    }

    /** A quarter of the time is kept for replication, or for the refusal to reach a node that forwarded the write. */
    private void awaitReservation(long leftMillis) {
        if (leftMillis - RESERVATION_POLL_MILLIS <= command.timeoutMillis() / 4) {
            refuse(new OverloadedException(
                    "The node could not reserve version ids on disk in time. The write was not applied."
                            + " Retry, and check whether the disk is full or stalled.",
                    nobodyAsked()));
            return;
        }
        state = state.to(State.RESERVING);
        node.inFlight().begin(this, RESERVATION_POLL_MILLIS, this::startAgain);
    }

    /** The choice of the coordinator depends on the ring and, for last-write-wins, on the clock. */
    private void startAgain() {
        dequeued();
        boolean lacksClock = keyspace.needsTrustedClock() && !node.clock().isTrusted();
        if (lacksClock || node.ring().epoch() != placement.epoch()) {
            state = state.to(State.REFUSED);
            put.handBack(leftMillis());
        } else {
            start(placement);
        }
    }

    private void refuse(Throwable cause) {
        state = state.to(State.REFUSED);
        put.completion().onFailure(cause);
    }

    private long leftMillis() {
        return command.timeoutMillis() - node.millisSince(startNanos);
    }

    private AnnulusException tooLate() {
        return new OverloadedException(
                "The timeout of " + command.timeoutMillis()
                        + " ms left too little time to start the write. The write was not applied."
                        + " Retry with a longer timeout.",
                nobodyAsked());
    }

    private Receipt nobodyAsked() {
        return Acks.nobodyAsked(command.acks());
    }
}
