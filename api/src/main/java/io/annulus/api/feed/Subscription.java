package io.annulus.api.feed;

import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** A running watch or feed. It retries through outages, and ends when it is closed or its node or bundle stops. Any thread. */
@ProviderType
public interface Subscription extends AutoCloseable {
    /** The most subscriptions on one node. */
    int MOST = 10_000;

    /** Completes once the subscription is closed, and fails with the reason if the store ended it. */
    CompletionStage<Void> ended();

    /** Ends it. A call of the listener that has begun may still be running. */
    @Override
    void close();
}
