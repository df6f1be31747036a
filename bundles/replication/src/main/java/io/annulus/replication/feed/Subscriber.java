package io.annulus.replication.feed;

import io.annulus.api.feed.KeyListener;
import io.annulus.replication.context.NodeContext;
import io.annulus.spi.health.Callbacks;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * What a subscription needs from the consumer's handle of a keyspace.
 *
 * @param isClosed whether the handle is closed for good
 * @param places one for each subscription that the node may still have
 */
public record Subscriber(
        NodeContext node,
        String keyspace,
        Callbacks callbacks,
        BooleanSupplier isClosed,
        Semaphore places,
        KeyListener listener) {}
