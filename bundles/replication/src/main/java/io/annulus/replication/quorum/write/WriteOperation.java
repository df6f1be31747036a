package io.annulus.replication.quorum.write;

import io.annulus.api.AnnulusException;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer.Outcome;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.Verdict;
import io.annulus.replication.quorum.write.WriteSender.Request;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.Purpose;
import io.annulus.replication.replica.hint.HintKeeper;
import io.annulus.replication.replica.hint.HintLimit;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.Reserve;
import io.annulus.spi.message.WriteBatch;
import io.annulus.spi.message.WriteReply;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.DiskFullException;
import java.util.Optional;

/**
 * Replicates one record and waits for W acknowledgements, from both sets of owners while the key moves. If the ring
 * changes, the same record goes to the new owners. At its end the operation {@linkplain MissingCopies#mayBeHinted may store hints} for
 * the owners that are not known to hold the record. Owned by the event loop.
 */
final class WriteOperation extends InFlightOperation {

    /** What all writes of a node share. */
    record Parts(
            NodeContext node, LocalReplica local, HintKeeper hints, LingeringWrites lingering, WriteSender sender) {}

    /** How long a quorum that depends on stand-ins waits for owners; longer than a healthy owner takes. */
    private static final int PATIENCE_MILLIS = 5;

    /** The same if the stand-ins are short of space, which an owner that is only slow should not use up. */
    private static final int LONG_PATIENCE_MILLIS = 250;

    private final NodeContext node;
    private final LocalReplica local;
    private final Parts parts;
    private final KeyspaceState keyspace;
    private final PutCommand command;
    private final SentRequests sent;
    private final WriteEffects effects = new WriteEffects();
    private final OverlapWait overlap = new OverlapWait();
    private WriteState state = WriteState.PLANNED;
    private WriteRound round;
    private byte[] record;
    private Completion<Receipt> completion;
    private Optional<Throwable> localRefusal = Optional.empty();
    private boolean isHintTooLarge;
    private boolean isOfDelete;
    private long epochSeen;
    private Optional<Placement> firstPlacement = Optional.empty();
    private long deadlineNanos;
    private Optional<Cancellable> patience = Optional.empty();

    WriteOperation(Parts parts, KeyspaceState keyspace, Placement placement, PutCommand command) {
        this.node = parts.node();
        this.local = parts.local();
        this.parts = parts;
        this.sent = new SentRequests(node, parts.sender(), effects);
        this.keyspace = keyspace;
        this.command = command;
        this.epochSeen = placement.epoch();
        boolean syncs = keyspace.isSynced()
                && (command.demand().spread().synced() == 0 || node.effective(Durability.SYNCED) == Durability.SYNCED);
        this.round = new WriteRound(placement, command, syncs, this::canBeAsked);
        round.skipUnreachable();
    }

    /** Lets the record use the disk reserve even if it has values, such as the siblings that a delete has not seen. */
    void serveDelete() {
        isOfDelete = true;
    }

    /** Why the write cannot succeed, if that is known before it starts. */
    Optional<AnnulusException> refusal() {
        return round.quorum().verdict() == Verdict.IMPOSSIBLE ? Optional.of(failure()) : Optional.empty();
    }

    /**
     * Appends the record locally, then sends it.
     *
     * @param result is called once, with the receipt or an {@link AnnulusException}
     * @return false if local storage refused the record; then nothing was sent and {@code result} has failed
     */
    boolean start(byte[] encoded, long timeoutMillis, LocalAppend append, Completion<Receipt> result) {
        this.record = encoded;
        this.completion = result;
        appendLocally(append);
        if (localRefusal.isPresent()) {
            state = state.to(WriteState.FINISHED);
            local.eligibility().appendFailed(localRefusal.get());
            result.onFailure(
                    effects.isRefusedForSpace() ? failure() : WriteErrors.refusedHere(localRefusal.get(), receipt()));
            return false;
        }
        state = state.to(WriteState.AWAITING_QUORUM);
        deadlineNanos = node.now() + timeoutMillis * 1_000_000L;
        node.inFlight().begin(this, timeoutMillis, this::finish);
        sendToIdle();
        return true;
    }

    /** The plain {@link LocalAppend}. */
    void append(byte[] encoded, Completion<Durability> done) {
        SpaceClaim claim = isOfDelete ? SpaceClaim.DELETE : local.disk().claimOf(encoded);
        local.append(keyspace, command.token(), command.key(), encoded, claim, done);
    }

    /**
     * Whether asking the owners can resolve an unknown outcome. That requires that no hint exists unless an owner holds
     * the record. A write with a write id leaves no hint until one does.
     */
    boolean canBeSettled() {
        return command.writeId().isPresent()
                || keyspace.settings().mode() != KeyspaceMode.CAUSAL
                || effects.isHeldHereWithoutStandIn();
    }

    /** Whether a replica that acknowledged the record already held a later one. */
    boolean isDiscarded() {
        return effects.isDiscarded();
    }

    int bytes() {
        return record.length;
    }

    /** Stops waiting and stores hints for the missing replicas. Does nothing once the operation has finished. */
    void finish() {
        WriteState before = state;
        if (before == WriteState.FINISHED) {
            return;
        }
        state = state.to(WriteState.FINISHED);
        patience.ifPresent(Cancellable::cancel);
        node.inFlight().ended(this);
        sent.forgetAll();
        if (before == WriteState.LINGERING) {
            parts.lingering().remove(this);
        } else {
            completion.onFailure(failure());
        }
        if (round.isSyncedByAllOwners()) {
            local.journal()
                    .confirm(
                            keyspace, command.token(), record, round.placement().writers());
        } else {
            leaveHints();
        }
    }

    @Override
    public void abandon() {
        finish();
    }

    @Override
    public void ringChanged() {
        if (isRunning()) {
            followRing();
        }
    }

    @Override
    public void resendTo(NodeId restarted) {
        if (state == WriteState.AWAITING_QUORUM) {
            sent.resendTo(restarted);
        }
    }

    @Override
    public void reachabilityChanged() {
        if (state == WriteState.AWAITING_QUORUM && isRunning() && round.quorum().verdict() == Verdict.PENDING) {
            round.withReachable(command, keyspace.isSynced(), this::canBeAsked).ifPresent(this::begin);
        }
    }

    /** Replies can arrive while a round is still being sent. They are counted, but decide nothing until it is out. */
    private boolean isRunning() {
        return round.isSent() && state != WriteState.FINISHED;
    }

    private void decide() {
        if (!isRunning()) {
            return;
        }
        if (state == WriteState.AWAITING_QUORUM) {
            Verdict verdict = round.quorum().verdict();
            Optional<WriteRound> next = verdict == Verdict.REACHED ? Optional.empty() : withOtherStandIns();
            if (next.isPresent()) {
                begin(next.get());
                return;
            }
            if (verdict != Verdict.REACHED && round.canRelyOnStandIns()) {
                waitForOwners(Math.min(LONG_PATIENCE_MILLIS, command.timeoutMillis() / 4));
                return;
            }
            if (verdict == Verdict.PENDING
                    || (verdict == Verdict.REACHED ? mustWait() : effects.mayBeRefusedForSpace(round))) {
                return;
            }
            state = state.to(WriteState.LINGERING);
            if (verdict == Verdict.REACHED) {
                MissingCopies.hintUncovered(parts.hints(), round, keyspace.wireName(), command.key(), record);
                completion.onResult(receipt());
            } else {
                completion.onFailure(failure());
            }
        }
        if (!round.quorum().awaitsAny()) {
            finish();
        } else if (state == WriteState.LINGERING) {
            parts.lingering().add(this);
        }
    }

    /** Further stand-ins would multiply the {@link HintLimit} of the key. */
    private Optional<WriteRound> withOtherStandIns() {
        return round.hasFailedStandIn() && !isHintTooLarge
                ? round.withOtherStandIns(command, keyspace.isSynced(), this::canBeAsked)
                : Optional.empty();
    }

    /**
     * Whether a reached quorum cannot be reported yet. Nothing is acknowledged under a ring that this node has left,
     * because its own copy may have arrived too late to be transferred.
     */
    private boolean mustWait() {
        if (node.ring().epoch() == 0) {
            finish();
            return true;
        }
        if (followRing()) {
            return true;
        }
        if (!round.isInGoodHands()) {
            waitForOwners(PATIENCE_MILLIS);
            return true;
        }
        return round.quorum().mayStillOverlap() && overlap.holds(node.loop(), deadlineNanos - node.now(), this::decide);
    }

    /** If no owner's acknowledgement follows shortly, the stand-ins must keep the record for all owners. */
    private void waitForOwners(long millis) {
        if (round.quorum().verdict() == Verdict.IMPOSSIBLE) {
            begin(round.keptForAll(command, keyspace.isSynced(), this::canBeAsked));
        } else if (patience.isEmpty()) {
            patience = Optional.of(node.after(millis, () -> {
                patience = Optional.empty();
                if (state == WriteState.AWAITING_QUORUM && round.canRelyOnStandIns()) {
                    begin(round.keptForAll(command, keyspace.isSynced(), this::canBeAsked));
                }
            }));
        }
    }

    /** Begins a new round if the current ring requires one, and returns whether it did. */
    private boolean followRing() {
        long epoch = node.ring().epoch();
        boolean refused = round.waitsForRing() && epoch != round.placement().epoch();
        if (epoch == epochSeen && !refused) {
            return false;
        }
        epochSeen = epoch;
        Optional<Placement> next = node.ring().placeAgain(keyspace, command.token());
        if (next.isEmpty() || !round.waitsForRing() && !round.placement().isOutdatedBy(next.get())) {
            return false;
        }
        firstPlacement = firstPlacement.or(() -> Optional.of(round.placement()));
        if (firstPlacement.get().hasMissedSwitchOf(next.get())
                && !local.eligibility().mayUse(keyspace, command.token(), record)
                && local.eligibility().hasSuspects(record)) {
            // The record may come from before this node lost the arc. Its hints will be checked.
            finish();
            return true;
        }
        if (!round.placement().isKeptUnder(next.get())) {
            sent.forgetAll();
        }
        begin(round.under(next.get(), command, keyspace.isSynced(), this::canBeAsked));
        return true;
    }

    private void begin(WriteRound next) {
        effects.roundReplaced(round.quorum());
        round = next;
        round.skipUnreachable();
        appendLocally(this::append);
        sendToIdle();
    }

    private boolean canBeAsked(RingMember member) {
        return node.isSelf(member) ? local.eligibility().allows(Purpose.WRITE) : node.isReachable(member);
    }

    private void appendLocally(LocalAppend append) {
        for (int i = 0; i < round.targets().size(); i++) {
            if (round.quorum().isIdle(i) && node.isSelf(round.targets().get(i).member())) {
                new OwnCopy(round, i).start(append);
            }
        }
    }

    private void sendToIdle() {
        for (int i = 0; i < round.targets().size(); i++) {
            if (round.quorum().isIdle(i) && state != WriteState.FINISHED) {
                send(i);
            }
        }
        round.markSent();
        decide();
    }

    private void send(int replica) {
        WriteRound asked = round;
        Target target = asked.targets().get(replica);
        asked.quorum().asked(replica);
        effects.asked(target);
        long requestId = node.requests().register(target.member().node(), reply -> onReply(asked, replica, reply));
        WriteBatch.Write write = new WriteBatch.Write(requestId, command.key(), record);
        boolean reserve = isOfDelete && local.disk().claimOf(record) == SpaceClaim.ORDINARY;
        Request request =
                new Request(target, asked.placement().epoch(), keyspace.wireName(), deadlineNanos, write, reserve);
        if (!sent.send(request, () -> notSent(asked, replica, requestId))) {
            asked.quorum().notAsked(replica);
        }
    }

    private void notSent(WriteRound asked, int replica, long requestId) {
        int now = round.whose(asked, replica);
        if (node.requests().forget(requestId) && now >= 0) {
            round.quorum().notAsked(now);
            decide();
        }
    }

    private void onReply(WriteRound asked, int replica, Message answer) {
        int now = round.whose(asked, replica);
        if (now < 0) {
            return;
        }
        if (answer instanceof Reserve.Refusal refusal) {
            effects.full().add(round.targets().get(now).member().node(), refusal.reason(), refusal.isFinal());
            round.quorum().refused(now);
            decide();
            return;
        }
        WriteReply reply = (WriteReply) answer;
        isHintTooLarge |= reply.status() == ReplicaStatus.HINT_TOO_LARGE;
        switch (reply.status()) {
            case DONE, NOT_ADMITTED, IN_DOUBT -> {
                effects.acknowledged(round.targets().get(now), false, reply.replaced());
                round.quorum().acknowledged(now, reply.durability(), reply.status() == ReplicaStatus.DONE);
            }
            case OVERLOADED, UNKNOWN_KEYSPACE, CORRUPT -> round.quorum().refused(now);
            case WRONG_EPOCH -> refusedForEpoch(asked, now);
            case FENCED, FAILED, HINT_TOO_LARGE -> round.quorum().failed(now);
        }
        decide();
    }

    /** The replica may hold the record nevertheless. It is asked again under the next ring, or after a pause. */
    private void refusedForEpoch(WriteRound asked, int replica) {
        if (asked != round) {
            send(replica);
            return;
        }
        round.refusedForEpoch(replica);
        if (!followRing()) {
            node.ring().learnFrom(node.endpointOf(round.targets().get(replica).member()));
            sent.afterPause(() -> {
                if (state == WriteState.AWAITING_QUORUM && round.waitsForRing() && !followRing()) {
                    begin(round.under(round.placement(), command, keyspace.isSynced(), this::canBeAsked));
                }
            });
        }
    }

    /** This node's copy of the record, as an owner or as a stand-in. */
    private final class OwnCopy implements Completion<Durability> {

        private final WriteRound asked;
        private final int replica;
        private final Target target;

        /** A failure that is reported before the append returns is a refusal without effect. */
        private boolean returned;

        OwnCopy(WriteRound asked, int replica) {
            this.asked = asked;
            this.replica = replica;
            this.target = asked.targets().get(replica);
        }

        void start(LocalAppend append) {
            asked.quorum().asked(replica);
            effects.asked(target);
            if (target.hintFor().isPresent()) {
                parts.hints().standInFor(target.hintFor().get(), keyspace.wireName(), command.key(), record, this);
            } else {
                append.append(record, this);
            }
            returned = true;
            if (localRefusal.isEmpty() && asked.quorum().outcome(replica) != Outcome.REFUSED) {
                effects.began();
            }
        }

        @Override
        public void onResult(Durability durability) {
            if (target.hintFor().isPresent()) {
                local.beforeAcknowledging(() -> acknowledge(durability, false));
            } else {
                local.confirm(keyspace, command.token(), command.key(), record, late -> acknowledge(durability, late));
            }
        }

        @Override
        public void onFailure(Throwable cause) {
            isHintTooLarge |= HintLimit.isCauseOf(cause);
            boolean isFull = DiskFullException.isCauseOf(cause);
            if (isFull) {
                effects.full().add(node.self(), cause.getMessage(), returned);
            }
            if (returned) {
                failed(cause);
            } else if (state != WriteState.PLANNED || target.hintFor().isPresent()) {
                asked.quorum().refused(replica);
                boolean isHopeless = state == WriteState.PLANNED
                        && !asked.reachesAnOwner()
                        && asked.quorum().verdict() == Verdict.IMPOSSIBLE
                        && withOtherStandIns().isEmpty();
                localRefusal = Optional.of(cause).filter(any -> isHopeless);
            } else if (isFull) {
                asked.quorum().refused(replica);
                // A causal version must not exist without its coordinator's copy.
                localRefusal = Optional.of(cause)
                        .filter(any -> keyspace.settings().mode() == KeyspaceMode.CAUSAL
                                || asked.quorum().verdict() == Verdict.IMPOSSIBLE);
            } else {
                localRefusal = Optional.of(cause);
            }
        }

        private void acknowledge(Durability durability, boolean replaced) {
            boolean first = !effects.isHeldByOwner();
            effects.acknowledged(target, true, replaced);
            int now = round.whose(asked, replica);
            if (now >= 0) {
                long epoch = round.placement().epoch();
                Durability reached = node.effective(durability);
                round.quorum()
                        .acknowledged(now, reached, local.eligibility().admitsWrite(keyspace, command.token(), epoch));
                decide();
            }
            if (state == WriteState.FINISHED && first && command.writeId().isPresent()) {
                leaveHints();
            }
        }

        private void failed(Throwable cause) {
            local.eligibility().appendFailed(cause);
            int now = round.whose(asked, replica);
            if (now >= 0) {
                round.quorum().failed(now);
                decide();
            }
        }
    }

    private void leaveHints() {
        if (MissingCopies.mayBeHinted(node, command, round, effects)) {
            MissingCopies.hintAll(parts.hints(), round, keyspace.wireName(), command.key(), record);
        }
    }

    private AnnulusException failure() {
        return WriteErrors.of(effects, command, receipt(), node.membership());
    }

    private Receipt receipt() {
        return round.quorum().receipt(round.placement().epoch());
    }
}
