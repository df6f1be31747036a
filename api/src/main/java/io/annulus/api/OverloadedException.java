package io.annulus.api;

/**
 * A queue, memory or the disk is full. The operation was not applied; retry after {@link #retryAfterMillis()}. It has no stack trace, because
 * rejections must be cheap.
 */
public final class OverloadedException extends AnnulusException {

    private static final long serialVersionUID = 2L;

    private static final long USUAL_RETRY_MILLIS = 100;

    private final long retryAfterMillis;

    /** For an overload whose duration is unknown. */
    public OverloadedException(String message, Receipt receipt) {
        this(message, receipt, USUAL_RETRY_MILLIS);
    }

    /** @param retryAfterMillis the time after which a retry may succeed */
    public OverloadedException(String message, Receipt receipt, long retryAfterMillis) {
        super(message, Effect.NOT_APPLIED, receipt, null, false);
        this.retryAfterMillis = retryAfterMillis;
    }

    /** How long to wait before a retry. An earlier one is likely to be rejected too. */
    public long retryAfterMillis() {
        return retryAfterMillis;
    }
}
