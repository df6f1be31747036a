package io.annulus.api;

/** The key does not hold the requested CRDT, or is reserved for a lease. The operation was not applied. */
public final class WrongTypeException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    public WrongTypeException(String message, Receipt receipt) {
        super(message, Effect.NOT_APPLIED, receipt, null);
    }
}
