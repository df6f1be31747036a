package io.annulus.replication.quorum.write;

import io.annulus.api.AnnulusException;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.node.context.Routes;
import io.annulus.replication.node.load.Admission;
import io.annulus.replication.node.load.LoadConfig;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.Purpose;
import io.annulus.replication.replica.hint.HintKeeper;
import io.annulus.spi.message.CoordinateReply;
import io.annulus.spi.message.CoordinateRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.message.WriteReplies;
import io.annulus.spi.message.WriteReply;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.time.ClockTrust;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Starts the writes of this node and decides who coordinates each: this node, an owner, or this node as a stand-in if
 * no owner is reachable and the caller allows it. Owned by the event loop.
 */
public final class Writes {

    private static final int CLOCK_PAUSE_MILLIS = 50;

    private final NodeContext node;
    private final LocalReplica local;
    private final WriteOperation.Parts parts;

    private final Reads reads;
    private final CoordinateHandler handler;
    private final TimestampFloors floors;
    private final CarriedBytes carried;
    private final KeyChains chains;
    private final OutlineExchange exchange;

    public Writes(
            NodeContext node,
            LocalReplica local,
            HintKeeper hints,
            RecordComposer composer,
            Reads reads,
            Admission admission,
            LoadConfig config) {
        this.node = node;
        this.local = local;

        this.reads = reads;
        LingeringWrites lingering = new LingeringWrites(config.maxInFlight(), config.maxInFlightBytes());
        this.parts = new WriteOperation.Parts(node, local, hints, lingering, new WriteSender(node));
        this.carried = new CarriedBytes(() -> admission.windowBytes() / 2);
        this.chains = new KeyChains(carried);
        UpdateTurns turns = new UpdateTurns(node, composer.versioning());
        PutCoordinator.Parts shared =
                new PutCoordinator.Parts(node, local, composer, chains, carried, reads, turns, this);
        this.exchange = new OutlineExchange(node, local, chains, reads);
        this.floors = new TimestampFloors(node, reads, composer.versioning(), new Predecessors(shared, exchange));
        this.handler = new CoordinateHandler(node, local, this, admission.newShare(), config.maxInFlight());
    }

    public void register(Routes routes) {
        exchange.register(routes);
        routes.on(Verb.COORDINATE_REQUEST, CoordinateRequest.class, handler::onRequest);
        routes.replies(Verb.COORDINATE_REPLY, CoordinateReply.class, CoordinateReply::requestId);
        routes.replies(Verb.WRITE_REPLY, WriteReply.class, WriteReply::requestId);
        routes.on(Verb.WRITE_REPLIES, WriteReplies.class, (from, batch) -> {
            for (WriteReply reply : batch.replies()) {
                node.requests().answer(from.node(), reply.requestId(), reply);
            }
        });
    }

    /**
     * Starts a client's put or delete. The completion fails with an {@link AnnulusException}.
     *
     * @param awaitsRestore whether it depends on a value that a restore may still bring; asked again after each change of its coordinator
     */
    public void put(
            KeyspaceState keyspace,
            PutCommand command,
            BooleanSupplier awaitsRestore,
            Completion<PutOutcome> completion) {
        try {
            if (awaitsRestore.getAsBoolean()) {
                throw Failures.restoring(keyspace.name());
            }
            if (command.timeoutMillis() <= 0) {
                throw new UnavailableException(
                        "The ring is changing or the key's owners are starting, and no coordinator was found before the timeout."
                                + " The write was not applied; retry.",
                        Acks.nobodyAsked(command.acks()));
            }
            Placement placement = node.ring().place(keyspace, command.token());
            placement.check("W", command.acks());
            Put put = new Put(keyspace, command, left -> put(keyspace, left, awaitsRestore, completion), completion);
            if (command.intent().isUpdate()) {
                update(put, placement);
                return;
            }
            boolean here = coordinatesHere(keyspace, placement);
            if (here
                    && command.isFor(local, placement)
                    && !yieldsToFasterOwner(placement)
                    && !lacksSpace(keyspace, command)) {
                coordinate(put, placement);
                return;
            }
            boolean forwarded = new ForwardCoordinator(node, reads, put, placement, Optional.empty()).start();
            if (!forwarded && here) {
                coordinate(put, placement);
            } else if (!forwarded) {
                withoutOwner(put, placement);
            }
        } catch (AnnulusException e) {
            completion.onFailure(e);
        }
    }

    /**
     * Copies an existing record to W owners.
     *
     * @param command from {@link PutCommand#ofRecord}
     * @return false if too few owners are reachable; the completion is then not called
     */
    public boolean replicate(
            KeyspaceState keyspace,
            Placement placement,
            PutCommand command,
            byte[] record,
            Completion<Receipt> completion) {
        WriteOperation operation = newOperation(keyspace, placement, command);
        if (operation.refusal().isPresent()) {
            return false;
        }
        operation.start(record, command.timeoutMillis(), operation::append, completion);
        return true;
    }

    /** Rejects forwarded writes from now on, because the node stops. Their senders try another owner. */
    public void refuseForwarded() {
        handler.stop();
    }

    /** Stops waiting for the remaining replicas of completed writes, and stores hints for them now. */
    public void endLingering() {
        parts.lingering().finishAll();
    }

    /** Whether no write is being composed or appended, or counts as carrying siblings. */
    public boolean isIdle() {
        return chains.size() == 0 && carried.bytes() == 0;
    }

    /** All nodes give an update to the first owner that takes it, however slow that is. */
    private void update(Put put, Placement placement) {
        boolean isAble = local.eligibility().allows(Purpose.BUILD_WRITE) && !lacksSpace(put.keyspace(), put.command());
        Optional<Consumer<Put>> here = isAble ? Optional.of(own -> orderHere(own, placement)) : Optional.empty();
        if (isAble && node.isSelf(placement.readers().get(0))) {
            orderHere(put, placement);
        } else if (!new ForwardCoordinator(node, reads, put, placement, here).start()) {
            coordinate(put, placement);
        }
    }

    /** If this node turns out to be unable, the owners after it get their turn, as they do when it refuses another node's update. */
    private void orderHere(Put put, Placement placement) {
        long startNanos = node.now();
        Completion<PutOutcome> caller = put.completion();
        Consumer<Throwable> onFailure = cause -> {
            long leftMillis = put.command().timeoutMillis() - node.millisSince(startNanos);
            Put left = put.knowing(Optional.empty(), leftMillis, caller);
            if (!(cause instanceof UnavailableException)
                    || leftMillis <= 0
                    || !new ForwardCoordinator(node, reads, left, placement, Optional.empty()).startAfterSelf()) {
                caller.onFailure(cause);
            }
        };
        coordinate(put.endingIn(Completion.of(caller::onResult, onFailure)), placement);
    }

    private boolean coordinatesHere(KeyspaceState keyspace, Placement placement) {
        return keyspace.settings().mode() != KeyspaceMode.CAUSAL
                ? node.clock().isTrusted()
                : local.eligibility().allows(Purpose.WRITE) && placement.isReader(node.self());
    }

    /** A coordinator waits for its own disk to read the record, reserve dots and store hints. */
    private boolean yieldsToFasterOwner(Placement placement) {
        return node.slowDisks().include(node.self())
                && placement.readers().stream().anyMatch(owner -> node.isResponsive(owner) && !reads.isStarting(owner));
    }

    /** A causal put needs room on its coordinator, and another owner may have some. */
    private boolean lacksSpace(KeyspaceState keyspace, PutCommand command) {
        return keyspace.settings().mode() == KeyspaceMode.CAUSAL
                && command.value().isPresent()
                && !local.disk().hasRoomFor(command.value().get());
    }

    void coordinate(Put put, Placement placement) {
        floors.order(put, placement);
    }

    WriteOperation newOperation(KeyspaceState keyspace, Placement placement, PutCommand command) {
        return new WriteOperation(parts, keyspace, placement, command);
    }

    private void withoutOwner(Put put, Placement placement) {
        PutCommand command = put.command();
        boolean needsClock = put.keyspace().needsTrustedClock();
        if (needsClock && !ClockTrust.isWrong(node.clock()) && command.timeoutMillis() > CLOCK_PAUSE_MILLIS) {
            // Shortly after the node's start, it is not known yet whether the clock can be trusted.
            node.inFlight()
                    .delay(
                            CLOCK_PAUSE_MILLIS,
                            () -> put.handBack(command.timeoutMillis() - CLOCK_PAUSE_MILLIS),
                            put::abandon);
        } else if (needsClock) {
            put.refuse("This node's clock is not trusted (see kv:status), and no other owner of the key is"
                    + " reachable to timestamp the write. The write was not applied. Correct the clock.");
        } else if (command.demand().sloppy()) {
            coordinate(put, placement);
        } else {
            put.refuse("None of the " + placement.copies()
                    + " owners of the key is reachable. The write was not applied."
                    + " Restart the owners, or allow stand-ins (sloppy quorum).");
        }
    }
}
