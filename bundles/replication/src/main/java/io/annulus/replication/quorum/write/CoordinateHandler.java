package io.annulus.replication.quorum.write;

import io.annulus.api.AnnulusException;
import io.annulus.api.CorruptRangeException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.WriteId;
import io.annulus.api.ring.Token;
import io.annulus.api.version.Dot;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.node.load.Admission;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.Purpose;
import io.annulus.spi.message.Change;
import io.annulus.spi.message.CoordinateReply;
import io.annulus.spi.message.CoordinateRequest;
import io.annulus.spi.message.WriteOutcome;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import io.annulus.support.loop.Completions;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Coordinates a forwarded write. It never forwards the write again. A reply that cannot be sent is lost, and the sender times out.
 * Owned by the event loop.
 */
final class CoordinateHandler {

    /** The number of remembered requests for each one that may be in flight. */
    private static final int REMEMBERED = 4;

    /** A low limit on running writes makes duplicates come no sooner. */
    private static final int LEAST_IN_FLIGHT = 256;

    private record Seen(String node, long storeId, long requestId) {}

    private final NodeContext node;
    private final LocalReplica local;
    private final Writes writes;
    /** Forwarded writes share the admission limit with local consumers, as one more consumer. */
    private final Admission.Share peers;

    /**
     * The last requests, the eldest first, so that a duplicated message does not become a second version: the second copy would be a sibling
     * of the first, or apply what the first was told is not applied.
     */
    private final Set<Seen> seen = new LinkedHashSet<>();

    private final int mostSeen;
    private boolean isStopping;

    CoordinateHandler(NodeContext node, LocalReplica local, Writes writes, Admission.Share peers, int maxInFlight) {
        this.node = node;
        this.local = local;
        this.writes = writes;
        this.peers = peers;
        this.mostSeen = REMEMBERED * Math.max(LEAST_IN_FLIGHT, maxInFlight);
    }

    void stop() {
        isStopping = true;
    }

    void onRequest(Sender from, CoordinateRequest request) {
        long leftMillis = node.leftMillis(from, request.requestId(), request.left());
        if (leftMillis <= 0 || !isFirstCopy(from, request.requestId())) {
            return;
        }
        node.ring().learnFrom(from.endpoint(), request.ringEpoch());
        long beganNanos = node.now();
        Consumer<PutOutcome> done = outcome -> {
            peers.ended(node.now(), node.now() - beganNanos, TimeUnit.MILLISECONDS.toNanos(leftMillis));
            replyDone(from, request, outcome);
        };
        Completion<PutOutcome> completion = Completion.of(done, cause -> replyFailed(from, request, cause));
        Optional<KeyspaceState> keyspace = node.keyspaces().findForwarded(request.keyspace());
        if (isStopping) {
            refuse(
                    from,
                    request,
                    WriteOutcome.UNAVAILABLE,
                    "Node " + node.self() + " is stopping, and no other owner could coordinate the write."
                            + " The write was not applied; retry.");
        } else if (keyspace.isEmpty()) {
            refuse(
                    from,
                    request,
                    WriteOutcome.UNAVAILABLE,
                    "Node " + node.self() + " has no keyspace '" + request.keyspace()
                            + "'. The write was not applied. Configure the keyspace on every node.");
        } else if (!peers.enterWithoutWait(bytesOf(request))) {
            refuse(
                    from,
                    request,
                    WriteOutcome.OVERLOADED,
                    "Node " + node.self()
                            + " has reached its limit of operations in flight. The write was not applied; retry later.");
        } else {
            coordinate(
                    from,
                    keyspace.get(),
                    request,
                    (int) leftMillis,
                    Completions.after(() -> peers.leave(bytesOf(request)), completion));
        }
    }

    private boolean isFirstCopy(Sender from, long requestId) {
        boolean isFirst = seen.add(new Seen(from.node().name(), from.storeId(), requestId));
        if (seen.size() > mostSeen) {
            seen.remove(seen.iterator().next());
        }
        return isFirst;
    }

    private void coordinate(
            Sender from,
            KeyspaceState keyspace,
            CoordinateRequest request,
            int leftMillis,
            Completion<PutOutcome> completion) {
        try {
            Change change = request.change();
            ForwardedContext context = ForwardedContext.of(change);
            Token token = Token.of(request.key());
            Optional<Placement> placement = node.ring().placeAgain(keyspace, token);
            if (placement.isEmpty()
                    || !placement.get().isReader(node.self())
                    || !takes(context.replacement().intent(), from, keyspace, request, token)
                    || !node.clock().isTrusted() && keyspace.needsTrustedClock()) {
                replyNotOwner(from, request);
                return;
            }

            node.clock().observe(context.timestamp());
            PutCommand command = new PutCommand(
                    token,
                    request.key(),
                    context.replacement(),
                    change.value(),
                    request.demand(),
                    leftMillis,
                    change.expiryMillis(),
                    change.floor(),
                    change.writeId());
            local.versioning().verifyContext(command.seen());
            placement.get().check("W", command.acks());
            writes.coordinate(
                    new Put(keyspace, command, left -> replyNotOwner(from, request), completion), placement.get());
        } catch (AnnulusException e) {
            completion.onFailure(e);
        } catch (IllegalArgumentException e) {
            completion.onFailure(new LimitExceededException(
                    e.getMessage(), Acks.nobodyAsked(request.demand().acks())));
        }
    }

    /** Nodes with different rings may choose different owners for an update. An overwrite reads, so its sender must not have missed a restore. */
    private boolean takes(
            WriteIntent intent, Sender from, KeyspaceState keyspace, CoordinateRequest request, Token token) {
        if (intent.isUpdate()) {
            return request.ringEpoch() == node.ring().epoch();
        }
        return local.eligibility().allows(Purpose.WRITE)
                && (intent != WriteIntent.PLAIN
                        || !node.ring().isRestoring(keyspace.name())
                        || node.ring().answers(from.endpoint(), keyspace, token, request.ringEpoch()));
    }

    private static long bytesOf(CoordinateRequest request) {
        return (long) request.key().length
                + request.change().context().length
                + request.change().value().map(value -> value.length).orElse(0);
    }

    /** Nothing was written, so the sender tries another owner. */
    private void replyNotOwner(Sender from, CoordinateRequest request) {
        peers.leave(bytesOf(request));
        refuse(
                from,
                request,
                WriteOutcome.NOT_OWNER,
                "Node " + node.self() + " does not coordinate this key in ring epoch "
                        + node.ring().epoch() + ". The write was not applied; retry.");
    }

    private void replyDone(Sender from, CoordinateRequest request, PutOutcome outcome) {
        node.send(
                from.endpoint(),
                new CoordinateReply(
                        request.requestId(),
                        WriteOutcome.DONE,
                        Optional.of(outcome.dot()),
                        0,
                        outcome.timestamp(),
                        outcome.siblings(),
                        outcome.discarded(),
                        outcome.context(),
                        outcome.receipt(),
                        ""));
    }

    private void replyFailed(Sender from, CoordinateRequest request, Throwable cause) {
        if (cause instanceof StaleUpdateException stale) {
            refuse(from, request, WriteOutcome.BEHIND, stale.outline(), stale.getMessage());
            return;
        }
        AnnulusException failure =
                Failures.notApplied(cause, Acks.nobodyAsked(request.demand().acks()));
        Optional<WriteId> id =
                failure instanceof OutcomeUnknownException unknown ? unknown.writeId() : Optional.empty();
        node.send(
                from.endpoint(),
                new CoordinateReply(
                        request.requestId(),
                        outcomeOf(failure),
                        id.map(named -> new Dot(named.origin(), named.sequence())),
                        id.map(WriteId::ringEpoch).orElse(0L),
                        id.map(WriteId::timestamp).orElse(0L),
                        0,
                        false,
                        new byte[0],
                        failure.receipt(),
                        failure.getMessage()));
    }

    private static WriteOutcome outcomeOf(AnnulusException failure) {
        if (failure.effect() == AnnulusException.Effect.UNKNOWN) {
            return WriteOutcome.UNKNOWN;
        }
        if (failure instanceof GuaranteeNotMetException) {
            return WriteOutcome.BEHIND;
        }
        if (failure instanceof OverloadedException) {
            return WriteOutcome.OVERLOADED;
        }
        if (failure instanceof LimitExceededException) {
            return WriteOutcome.REFUSED;
        }
        return failure instanceof CorruptRangeException ? WriteOutcome.CORRUPT : WriteOutcome.UNAVAILABLE;
    }

    private void refuse(Sender to, CoordinateRequest request, WriteOutcome outcome, String explanation) {
        refuse(to, request, outcome, new byte[0], explanation);
    }

    private void refuse(
            Sender to, CoordinateRequest request, WriteOutcome outcome, byte[] outline, String explanation) {
        CoordinateReply refusal = new CoordinateReply(
                request.requestId(),
                outcome,
                Optional.empty(),
                0,
                0,
                0,
                false,
                outline,
                Acks.nobodyAsked(request.demand().acks()),
                explanation);
        node.send(to.endpoint(), refusal);
    }
}
