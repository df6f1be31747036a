package io.annulus.api;

/** Enough replicas replied, but the requested guarantee was not met. */
public final class GuaranteeNotMetException extends AnnulusException {

    private static final long serialVersionUID = 1L;

    public GuaranteeNotMetException(String message, Effect effect, Receipt receipt) {
        super(message, effect, receipt, null);
    }
}
