package io.annulus.api;

import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** One node's offer to run a {@link Singleton}. It also ends when the node stops or the keyspace is closed. Any thread may call. */
@ProviderType
public interface Candidacy {
    /**
     * Ends the offer. A running singleton is stopped on the calling thread, and its lease is released once its start has returned.
     *
     * @return completes with whether a lease was released; after a failure the lease expires by itself
     */
    CompletionStage<Boolean> withdraw();
}
