package io.annulus.api;

/** A size or count is above its limit. The operation was not applied. */
public final class LimitExceededException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    public LimitExceededException(String message, Receipt receipt) {
        super(message, Effect.NOT_APPLIED, receipt, null);
    }
}
