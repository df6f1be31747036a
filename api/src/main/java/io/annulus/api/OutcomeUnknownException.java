package io.annulus.api;

import java.util.Objects;
import java.util.Optional;

/** A write was sent, but too few replicas acknowledged it in time. It may have been applied. */
public final class OutcomeUnknownException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    private final transient Optional<WriteId> writeId;

    /** For a write without a known write id. */
    public OutcomeUnknownException(String message, Receipt receipt) {
        this(message, receipt, Optional.empty());
    }

    /** For a write whose outcome can be resolved by its id. */
    public OutcomeUnknownException(String message, Receipt receipt, Optional<WriteId> writeId) {
        super(message, Effect.UNKNOWN, receipt, null);
        this.writeId = Objects.requireNonNull(writeId, "writeId");
    }

    /**
     * The id for a retry or for {@link Keyspace#outcome}. It is always present if the write had one. Otherwise it is present if the
     * coordinator replied and no stand-in took part. The id of an {@linkplain Keyspace#update update} is only for {@link Keyspace#outcome},
     * because the caller cannot repeat its write.
     */
    public Optional<WriteId> writeId() {
        return writeId == null ? Optional.empty() : writeId;
    }
}
