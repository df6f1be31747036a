package io.annulus.api;

import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** A lease that was acquired. Once it is lost or released it stays so. Any thread may call; no call blocks. */
@ProviderType
public interface Lease {
    /** The fencing token. It is greater than that of every earlier holder of the name, and renewals keep it. */
    long token();

    /** Whether the duration has not passed since the last successful request began, and the lease was not released, taken over or {@linkplain #lost lost}. */
    boolean isValid();

    /** Starts the duration again. Completes with false if the lease is lost. After a failure it is still valid for the rest of its time. */
    CompletionStage<Boolean> renew();

    /** From now on, renews the lease after each third of its duration, until it is lost or released. */
    void keepAlive();

    /** Gives the lease up at once. Completes with whether it was removed; otherwise it was lost before. */
    CompletionStage<Boolean> release();

    /**
     * Completes with this lease when it expires, is taken over, or its node drains or stops; never after {@link #release}. It is also lost in a truncation, a drop, a
     * restore or an accepted loss of its key, and when its node has not reached a majority of the ring's voters for a minute, or for its duration if that is
     * longer. On a node outside the ring, that time is 20 s.
     *
     * <p>It completes on a thread that no other callback holds up. A drain releases the lease when the actions chained to this have returned.
     */
    CompletionStage<Lease> lost();
}
