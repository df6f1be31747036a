package io.annulus.replication.quorum.write;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.CorruptRangeException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.quorum.read.GetCommand;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.spi.message.Change;
import io.annulus.spi.message.CoordinateReply;
import io.annulus.spi.message.CoordinateRequest;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.TimeLeft;
import io.annulus.spi.message.WriteOutcome;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.loop.MachineState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Forwards a write to an owner, because this node cannot coordinate it. The reachable owners are tried in order,
 * the next only if the previous one certainly wrote nothing. If none coordinates the key, the ring is changing,
 * and the write is handed back when this node has a new ring or after a pause. A forwarded write cannot be sent twice, so it
 * waits in the same way instead of going to an owner that is starting. An update tries the owners in ring order, this node among them, and waits instead of
 * skipping one that is up, because two owners that order the updates of a key would leave siblings. Owned by the event loop.
 */
final class ForwardCoordinator extends InFlightOperation {

    private enum State implements MachineState<State> {
        /** Asks the owners, one at a time. */
        ASKING,
        /** No owner has the write, which waits for a new ring or a timer. */
        PAUSED,
        /** The write was completed or handed back. */
        ENDED;

        @Override
        public boolean mayBecome(State next) {
            return next.ordinal() > ordinal();
        }
    }

    private static final long PAUSE_MILLIS = 20;

    /** Subtracted from the forwarded deadline, so that the owner can still report a missed quorum. */
    private static final long MOST_ANSWER_MILLIS = 100;

    /** An owner that stops is marked down while it still answers. */
    private static final long FAREWELL_MILLIS = 500;

    private final NodeContext node;
    private final Reads reads;
    private final Put put;
    private final KeyspaceState keyspace;
    private final Placement placement;
    private final PutCommand command;

    private final Completion<PutOutcome> completion;
    private final Optional<Consumer<Put>> here;
    private final int[] order;
    private final long startNanos;
    private Cancellable pause = () -> {};
    private Optional<RingMember> asked = Optional.empty();
    private int tried;
    private long requestId;
    private boolean skippedStarting;
    private State state = State.ASKING;

    /** @param here coordinates an update on this node, if that can take its place among the owners */
    ForwardCoordinator(NodeContext node, Reads reads, Put put, Placement placement, Optional<Consumer<Put>> here) {
        this.here = here;
        this.node = node;
        this.reads = reads;
        this.put = put;
        this.keyspace = put.keyspace();
        this.placement = placement;
        this.command = put.command();
        this.completion = put.completion();
        this.order = command.intent().isUpdate()
                ? IntStream.range(0, placement.copies())
                        .filter(index -> node.isReachable(placement.readers().get(index)))
                        .toArray()
                : reads.order(placement.readers());
        this.startNanos = node.now();
    }

    /** Forwards the write. Returns false, without any effect, if no owner can be asked. */
    boolean start() {
        if (!askNext() && !awaitStarting()) {
            return false;
        }
        if (state == State.ENDED) {
            return true;
        }
        node.inFlight().begin(this, command.timeoutMillis(), this::deadlineOver);
        reads.probeBeside(
                keyspace,
                placement,
                new GetCommand(command.token(), command.key(), ReadOptions.one(), command.timeoutMillis()));
        return true;
    }

    /** As {@link #start}, for an update that this node has refused in its place among the owners. */
    boolean startAfterSelf() {
        while (tried < order.length && !node.isSelf(placement.readers().get(order[tried]))) {
            tried++;
        }
        return start();
    }

    private boolean askNext() {
        List<RingMember> owners = placement.readers();
        while (tried < order.length) {
            RingMember owner = owners.get(order[tried++]);
            if (node.isSelf(owner)) {
                if (here.isPresent()) {
                    end();
                    here.get().accept(put.knowing(Optional.empty(), leftMillis(), completion));
                    return true;
                }
            } else if (!reads.isStarting(owner) && send(owner)) {
                asked = Optional.of(owner);
                return true;
            } else if (command.intent().isUpdate()) {
                skippedStarting = true;
                break;
            } else {
                skippedStarting |= reads.isStarting(owner);
            }
        }
        asked = Optional.empty();
        return false;
    }

    /** Pauses if an owner was skipped because it is starting, and returns whether it did. */
    private boolean awaitStarting() {
        if (skippedStarting) {
            state = state.to(State.PAUSED);
            pause = node.after(PAUSE_MILLIS, this::decideAnew);
        }
        return skippedStarting;
    }

    private boolean send(RingMember owner) {
        requestId = node.requests().register(owner.node(), this::onReply);
        // The request may be encoded after the call has failed, when the caller may use its array again.
        Optional<byte[]> value = command.value().map(byte[]::clone);
        CoordinateRequest request = new CoordinateRequest(
                requestId,
                placement.epoch(),
                keyspace.forwardedName(),
                command.demand(),
                TimeLeft.until(
                        startNanos
                                + command.timeoutMillis() * 1_000_000L
                                - Math.min(MOST_ANSWER_MILLIS, leftMillis() / 10) * 1_000_000L,
                        node.now()),
                command.key(),
                new Change(encodedContext(), value, command.expiryMillis(), command.floor(), command.writeId()));
        if (node.send(owner, request)) {
            return true;
        }
        node.requests().forget(requestId);
        return false;
    }

    private byte[] encodedContext() {
        if (!node.ring().hasRanks()) {
            return command.intent().encode(command.seen());
        }
        long timestamp = node.clock().isTrusted() ? node.clock().next() : 0;
        return new ForwardedContext(command.replacement(), timestamp).encode();
    }

    @Override
    public void abandon() {
        giveUp("This node is stopping");
    }

    @Override
    public void ringChanged() {
        if (state == State.PAUSED) {
            decideAnew();
        }
    }

    /** An update holds up the key's other writes, so it does not wait out its timeout for an owner that has failed. */
    @Override
    public void reachabilityChanged() {
        if (command.intent().isUpdate() && state == State.ASKING && isAskedDown()) {
            node.after(FAREWELL_MILLIS, () -> {
                if (isAskedDown()) {
                    giveUp("The owner is marked down");
                }
            });
        }
    }

    private boolean isAskedDown() {
        return asked.isPresent() && !node.isReachable(asked.get());
    }

    private void onReply(Message message) {
        CoordinateReply reply = (CoordinateReply) message;
        if (reply.outcome() == WriteOutcome.NOT_OWNER) {
            notOwner();
            return;
        }
        if (reply.outcome() == WriteOutcome.BEHIND && reply.context().length > 0) {
            end();
            completion.onFailure(new StaleUpdateException(reply.context()));
            return;
        }
        // Nothing was written. Another owner may reach more replicas, already serve the keyspace, or have disk space.
        if ((reply.outcome() == WriteOutcome.UNAVAILABLE
                        || reply.outcome() == WriteOutcome.BEHIND
                        || isRefusedByStorage(reply))
                && (askNext() || awaitStarting())) {
            return;
        }
        end();
        if (reply.outcome() == WriteOutcome.DONE && reply.dot().isPresent()) {
            completion.onResult(new PutOutcome(
                    reply.dot().get(),
                    reply.timestamp(),
                    reply.siblings(),
                    reply.context(),
                    reply.discarded(),
                    reply.receipt()));
        } else {
            completion.onFailure(failure(reply));
        }
    }

    private static boolean isRefusedByStorage(CoordinateReply reply) {
        return reply.outcome() == WriteOutcome.OVERLOADED
                && reply.receipt().replicas().stream()
                        .anyMatch(answer -> answer.outcome() == ReplicaAnswer.Outcome.REFUSED);
    }

    private void notOwner() {
        node.ring().learnFrom(node.endpointOf(asked.orElseThrow()));
        if (node.ring().epoch() != placement.epoch()) {
            decideAnew();
        } else if (command.intent().isUpdate() || !askNext()) {
            asked = Optional.empty();
            state = state.to(State.PAUSED);
            pause = node.after(PAUSE_MILLIS, this::decideAnew);
        }
    }

    private void decideAnew() {
        end();
        put.handBack(leftMillis());
    }

    private long leftMillis() {
        return command.timeoutMillis() - node.millisSince(startNanos);
    }

    private AnnulusException failure(CoordinateReply reply) {
        Receipt receipt = reply.receipt();
        String text = reply.explanation();
        return switch (reply.outcome()) {
            case DONE, UNKNOWN ->
                new OutcomeUnknownException(
                        text,
                        receipt,
                        command.writeId()
                                .or(() -> reply.dot()
                                        .map(dot -> new WriteId(
                                                dot.origin(), dot.sequence(), reply.timestamp(), reply.composedIn()))));
            case UNAVAILABLE, NOT_OWNER -> new UnavailableException(text, receipt);
            case BEHIND -> new GuaranteeNotMetException(text, Effect.NOT_APPLIED, receipt);
            case OVERLOADED -> new OverloadedException(text, receipt);
            case REFUSED -> new LimitExceededException(text, receipt);
            case CORRUPT -> new CorruptRangeException(text, receipt);
        };
    }

    private void deadlineOver() {
        giveUp("The timeout of " + command.timeoutMillis() + " ms expired");
    }

    /** An owner that has not replied may have applied the write. One that rejected it has not. */
    private void giveUp(String why) {
        if (state == State.ENDED) {
            return;
        }
        end();
        Receipt receipt = Acks.nobodyAsked(command.acks());
        completion.onFailure(
                asked.isPresent()
                        ? new OutcomeUnknownException(
                                why + ", and owner " + asked.get().node()
                                        + " has not replied to the forwarded write. The write may have been applied."
                                        + " Read the key, or retry.",
                                receipt,
                                command.writeId())
                        : new UnavailableException(
                                why
                                        + ", and no owner can coordinate the key while the ring is changing or the owners are starting."
                                        + " The write was not applied; retry.",
                                receipt));
    }

    private void end() {
        state = state.to(State.ENDED);
        pause.cancel();
        node.inFlight().ended(this);
        node.requests().forget(requestId);
    }
}
