package io.annulus.api;

/** Too few replicas are reachable, or too few replied to a read. The operation was not applied. */
public final class UnavailableException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    public UnavailableException(String message, Receipt receipt) {
        super(message, Effect.NOT_APPLIED, receipt, null);
    }
}
