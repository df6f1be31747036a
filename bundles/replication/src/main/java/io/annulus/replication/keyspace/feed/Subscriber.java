package io.annulus.replication.keyspace.feed;

import io.annulus.api.feed.KeyListener;
import io.annulus.replication.keyspace.operation.Caller;
import java.util.concurrent.Semaphore;

/**
 * What a subscription needs from the consumer's handle of a keyspace.
 *
 * @param places one for each subscription that the node may still have
 */
public record Subscriber(Caller caller, Semaphore places, KeyListener listener) {
    String keyspace() {
        return caller.settings().name();
    }
}
