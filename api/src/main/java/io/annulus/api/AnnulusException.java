package io.annulus.api;

import java.util.Objects;

/**
 * The failure of an operation. The message gives the values involved and the fix; {@link #effect()} says whether it may have been applied.
 */
public abstract sealed class AnnulusException extends RuntimeException
        permits UnavailableException,
                OutcomeUnknownException,
                OverloadedException,
                GuaranteeNotMetException,
                CorruptRangeException,
                LimitExceededException,
                StoreClosedException,
                WrongTypeException {

    private static final long serialVersionUID = 1L;

    /** Whether a failed operation may have been applied. */
    public enum Effect {
        /** It changed nothing, and never will. This is the effect of every failed read. */
        NOT_APPLIED,
        /**
         * Some replicas may store the write, and then all eventually will. Retry it with its write id, or call {@link Keyspace#outcome}.
         */
        UNKNOWN,
    }

    private final Effect effect;
    private final transient Receipt receipt;

    AnnulusException(String message, Effect effect, Receipt receipt, Throwable cause) {
        this(message, effect, receipt, cause, true);
    }

    AnnulusException(String message, Effect effect, Receipt receipt, Throwable cause, boolean hasTrace) {
        super(message, cause, true, hasTrace);
        this.effect = Objects.requireNonNull(effect, "effect");
        this.receipt = Objects.requireNonNull(receipt, "receipt");
    }

    /** Whether the operation may have been applied. */
    public final Effect effect() {
        return effect;
    }

    /** The replies that had arrived when the operation failed. */
    public final Receipt receipt() {
        return receipt == null ? Receipt.none(0) : receipt;
    }
}
