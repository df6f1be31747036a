package io.annulus.replication.keyspace.feed;

import io.annulus.api.feed.KeyListener;
import io.annulus.replication.keyspace.operation.Caller;

/** What a subscription needs from the consumer's handle of a keyspace. */
public record Subscriber(Caller caller, SubscriptionLimits limits, KeyListener listener) {
    String keyspace() {
        return caller.settings().name();
    }
}
