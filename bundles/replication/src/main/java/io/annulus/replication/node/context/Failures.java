package io.annulus.replication.node.context;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.CorruptRangeException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.StorageFullException;
import io.annulus.spi.version.CorruptRecordException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns what went wrong inside this node, before any effect, into the errors of the api. */
public final class Failures {

    private Failures() {}

    /** Whether an operation changed nothing, and might succeed if it asked less of the replicas. */
    public static boolean mayAskLess(Throwable cause) {
        return cause instanceof AnnulusException known
                && known.effect() == Effect.NOT_APPLIED
                && (known instanceof UnavailableException
                        || known instanceof GuaranteeNotMetException
                        || known instanceof CorruptRangeException);
    }

    public static AnnulusException notApplied(Throwable cause, Receipt receipt) {
        if (cause instanceof AnnulusException known) {
            return known;
        }
        if (cause instanceof CorruptDataException || cause instanceof CorruptRecordException) {
            return new CorruptRangeException(
                    "This node's data is corrupt. Other replicas may still be able to serve the key. Cause: "
                            + cause.getMessage(),
                    receipt);
        }
        if (cause instanceof StorageFullException) {
            return new OverloadedException(
                    "This node's storage rejected the operation. It was not applied; retry later. Cause: "
                            + cause.getMessage(),
                    receipt);
        }
        if (cause instanceof IllegalArgumentException) {
            return new LimitExceededException(cause.getMessage(), receipt);
        }
        return new UnavailableException(
                "This node's storage failed. The operation was not applied. Cause: " + cause, receipt);
    }

    /** Starts an operation that throws an {@link AnnulusException} if it cannot start, and fails the completion with that instead. */
    public static void start(Completion<?> completion, Runnable operation) {
        try {
            operation.run();
        } catch (AnnulusException e) {
            completion.onFailure(e);
        }
    }

    public static OutcomeUnknownException expiredId(WriteId id, Receipt receipt) {
        return new OutcomeUnknownException(
                "Write id " + id
                        + " has expired: its write may have been applied, deleted and purged. Read the key, and use a new write id.",
                receipt);
    }

    public static StoreClosedException stopping() {
        return new StoreClosedException("The node is stopping.", Receipt.none(0));
    }

    /** The refusal of any request while the loop is dead or stuck. */
    public static Optional<AnnulusException> loopDown(EventLoop loop) {
        return loop.fault()
                .map(fault ->
                        new UnavailableException("The request was not started: " + fault.message(), Receipt.none(0)));
    }

    /** Why the loop did not take a request. */
    public static AnnulusException notQueued(EventLoop loop, long retryAfterMillis) {
        return loopDown(loop)
                .orElseGet(() -> new OverloadedException(
                        "The node's request queue is full, or the node is stopping."
                                + " The operation was not applied; retry later.",
                        Receipt.none(0),
                        retryAfterMillis));
    }

    /** What to do about each owner that kept a quorum from being reached, each sentence followed by a space; on the event loop. */
    public static String advice(Receipt receipt, Membership membership) {
        Map<String, List<String>> nodesByAdvice = new LinkedHashMap<>();
        for (ReplicaAnswer answer : receipt.replicas()) {
            if (answer.role() == ReplicaAnswer.Role.OWNER) {
                boolean isDown = membership.statusOf(new NodeId(answer.node())) == MemberStatus.DOWN;
                advice(answer.outcome(), isDown)
                        .ifPresent(text -> nodesByAdvice
                                .computeIfAbsent(text, any -> new ArrayList<>())
                                .add(answer.node()));
            }
        }
        return nodesByAdvice.entrySet().stream()
                .map(entry -> entry.getKey().replace("NODES", String.join(", ", entry.getValue())) + " ")
                .collect(Collectors.joining());
    }

    private static Optional<String> advice(ReplicaAnswer.Outcome outcome, boolean isDown) {
        Optional<String> start = Optional.of("Start the missing nodes (NODES), or fix the network to them.");
        return switch (outcome) {
            case ACKNOWLEDGED -> Optional.empty();
            case NOT_ADMITTED ->
                Optional.of("Run kv:status on NODES to see why it is not admitted to reads and how to fix that.");
            case REFUSED ->
                Optional.of("Run kv:doctor on NODES, which is up but rejected the request: it may lack the keyspace,"
                        + " be overloaded or have a failed disk.");
            case UNKNOWN ->
                isDown
                        ? start
                        : Optional.of("Check the load of NODES and the network (kv:net), or increase the timeout.");
            case NOT_ASKED -> isDown ? start : Optional.empty();
        };
    }

    /** See {@link ServedKeyspaces#isReplicaOnly}. */
    public static UnavailableException withoutSettings(String keyspace) {
        return new UnavailableException(
                "This node does not know the default TTL and limits of keyspace '" + keyspace
                        + "', which an earlier release defined. The write was not applied. Give one upgraded node the keyspace's file or bundle, or run kv:keyspace-create.",
                Receipt.none(0));
    }

    /** Why a keyspace takes no operation. Event loop only. */
    public static AnnulusException notServed(NodeContext node, String keyspace) {
        if (Generation.of(node.ring().agreed(), keyspace).isDropped()) {
            return new StoreClosedException(
                    "Keyspace '" + keyspace
                            + "' was dropped. The operation was not applied. To use the name again, run kv:keyspace-drop --reuse "
                            + keyspace + ".",
                    Receipt.none(0));
        }
        Optional<String> held = node.keyspaces().heldBecause(keyspace).filter(any -> !node.isClosed());
        if (held.isPresent()) {
            return new UnavailableException(
                    "Keyspace '" + keyspace + "' is not served. " + held.get() + " The operation was not applied.",
                    Receipt.none(0));
        }
        return node.isClosed() || node.keyspaces().configured(keyspace).isEmpty()
                ? new StoreClosedException(
                        "Keyspace '" + keyspace
                                + "' is no longer served by this node. The operation was not applied. Look up the service again.",
                        Receipt.none(0))
                : new UnavailableException(
                        "Keyspace '" + keyspace + "' is being truncated. The operation was not applied; retry.",
                        Receipt.none(0));
    }

    /** Refuses an operation that a handle has prepared for another mode than the keyspace has by now. */
    public static void requireMode(KeyspaceState keyspace, boolean fits) {
        if (!fits) {
            throw new UnavailableException(
                    "The mode of keyspace '" + keyspace.name() + "' is now "
                            + keyspace.settings().mode().text() + ". The operation was not applied; retry.",
                    Receipt.none(0));
        }
    }

    /** The refusal of an operation that could take a key for absent which a restore has yet to bring. */
    public static UnavailableException restoring(String keyspace) {
        return new UnavailableException(
                "Keyspace '" + keyspace
                        + "' is being restored from a backup, and the operation depends on keys that may not have arrived."
                        + " It was not applied. Retry when the restore has ended; see kv:backup status.",
                Receipt.none(0));
    }
}
