package io.annulus.api;

/** A corrupt range of a replica may hold the key, and too few other replicas replied. It does not mean that the key is absent. */
public final class CorruptRangeException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    public CorruptRangeException(String message, Receipt receipt) {
        super(message, Effect.NOT_APPLIED, receipt, null);
    }
}
