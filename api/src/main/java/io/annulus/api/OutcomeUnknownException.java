package io.annulus.api;

import java.util.Objects;
import java.util.Optional;

/** A write was sent, and too few replicas acknowledged it in time: some may hold it. */
public final class OutcomeUnknownException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    private final transient Optional<WriteId> writeId;

    /** A failure of a write of which no name is known. */
    public OutcomeUnknownException(String message, Receipt receipt) {
        this(message, receipt, Optional.empty());
    }

    /** A failure of a write whose fate can be asked for by its id. */
    public OutcomeUnknownException(String message, Receipt receipt, Optional<WriteId> writeId) {
        super(message, Effect.UNKNOWN, receipt, null);
        this.writeId = Objects.requireNonNull(writeId, "writeId");
    }

    /**
     * The id to try the same write again with, or to ask {@link Keyspace#outcome} for. Always there for a write that had one. Of other
     * writes it is there if the node that coordinated the write says how it went, and no stand-in took part. The id of an
     * {@linkplain Keyspace#update update} is only for {@link Keyspace#outcome}, because the caller cannot repeat its write.
     */
    public Optional<WriteId> writeId() {
        return writeId == null ? Optional.empty() : writeId;
    }
}
