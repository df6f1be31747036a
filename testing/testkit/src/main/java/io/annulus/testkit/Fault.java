package io.annulus.testkit;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.CorruptRangeException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import java.util.Optional;

/**
 * A failure that {@link TestCluster#failNext} injects directly, without a crash or partition. An update is subject to read faults first,
 * and then to write faults.
 */
public enum Fault {
    /** The write reaches no replica, and fails with {@link OutcomeUnknownException} at its timeout. */
    WRITE_LOST(true),
    /** The write is applied, but its acknowledgements are lost. It fails with {@link OutcomeUnknownException} at its timeout. */
    WRITE_UNACKNOWLEDGED(true),
    /** Too few replicas are reachable. The write fails at once with {@link UnavailableException}, and is not applied. */
    WRITE_UNAVAILABLE(true),
    /** The node is overloaded. The write fails at once with {@link OverloadedException}, and is not applied. */
    WRITE_OVERLOADED(true),
    /** Too few replicas are reachable. The read fails at once with {@link UnavailableException}. */
    READ_UNAVAILABLE(false),
    /** The node is overloaded. The read fails at once with {@link OverloadedException}. */
    READ_OVERLOADED(false),
    /** A corrupt replica may hold the key, and too few others reply. The read fails at once with {@link CorruptRangeException}. */
    READ_CORRUPT(false),
    /** The write-back that an atomic read needs is impossible. The read fails at once with {@link GuaranteeNotMetException}. */
    READ_GUARANTEE_NOT_MET(false);

    private final boolean ofWrites;

    Fault(boolean ofWrites) {
        this.ofWrites = ofWrites;
    }

    boolean isOfWrites() {
        return ofWrites;
    }

    /** Whether the operation is done though it fails. */
    boolean isApplied() {
        return this == WRITE_UNACKNOWLEDGED;
    }

    /** Whether it comes when the deadline is over, not at once. */
    boolean isTimeout() {
        return this == WRITE_LOST || this == WRITE_UNACKNOWLEDGED;
    }

    /** What the caller gets; {@code writeId} is the name that the write has. */
    AnnulusException exception(Optional<WriteId> writeId) {
        String text = "Fault " + this + " was injected by failNext.";
        Receipt receipt = Receipt.none(0);
        return switch (this) {
            case WRITE_LOST, WRITE_UNACKNOWLEDGED -> new OutcomeUnknownException(text, receipt, writeId);
            case WRITE_UNAVAILABLE, READ_UNAVAILABLE -> new UnavailableException(text, receipt);
            case WRITE_OVERLOADED, READ_OVERLOADED -> new OverloadedException(text, receipt);
            case READ_CORRUPT -> new CorruptRangeException(text, receipt);
            case READ_GUARANTEE_NOT_MET -> new GuaranteeNotMetException(text, Effect.NOT_APPLIED, receipt);
        };
    }
}
