package io.annulus.api;

/** The node is starting, is stopping or has no ring. The operation was not applied. */
public final class StoreClosedException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    public StoreClosedException(String message, Receipt receipt) {
        super(message, Effect.NOT_APPLIED, receipt, null);
    }
}
