package io.annulus.replication.keyspace.operation;

import io.annulus.api.AnnulusException;
import io.annulus.api.Operation;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.replication.node.client.Access;
import io.annulus.spi.health.LoopFault;
import java.util.Optional;

/**
 * What a consumer asked for.
 */
public record Asked(String keyspace, Operation operation, Optional<WriteId> writeId, Scope scope) {

    /** What an operation covers. */
    public enum Scope {
        /** One key. */
        KEY,
        /** A page of an iteration, whose size is unknown until it is read. */
        PAGE,
        /** Other operations, which are counted themselves. */
        STEPS
    }

    boolean compound() {
        return scope != Scope.KEY;
    }

    boolean isPage() {
        return scope == Scope.PAGE;
    }

    boolean onlyReads() {
        return operation == Operation.GET || operation == Operation.ENDPOINTS;
    }

    /** Whether it reads one key. */
    boolean isRead() {
        return !compound() && operation == Operation.GET;
    }

    /** Whether it changes one key, and therefore needs a place in the window of writes. */
    boolean isWrite() {
        return !compound() && mayWrite();
    }

    boolean mayWrite() {
        return !onlyReads() && operation != Operation.OUTCOME;
    }

    /** Why the loop does not answer it. */
    AnnulusException cutOff(LoopFault fault) {
        return onlyReads()
                ? new UnavailableException("The read did not complete: " + fault.message(), Receipt.none(0))
                : new OutcomeUnknownException(
                        "The write may have been applied: " + fault.message(), Receipt.none(0), writeId);
    }

    /** Why a client that is gone is not told how it ended. */
    AnnulusException givenUp(Access access) {
        StoreClosedException gone = access.gone();
        return onlyReads()
                ? gone
                : new OutcomeUnknownException(
                        "The write was sent and may have been applied. " + gone.getMessage(), Receipt.none(0), writeId);
    }
}
