package io.annulus.replication.keyspace.feed;

import io.annulus.api.feed.Subscription;
import io.annulus.replication.node.load.Window;
import java.util.concurrent.Semaphore;

/**
 * The limits that all watches and feeds of a node share.
 *
 * @param places one for each subscription that the node may still have; any thread
 * @param watchReads keeps thousands of watches that open or change together from delaying the calls of programs; event loop only
 */
public record SubscriptionLimits(Semaphore places, Window watchReads) {

    public SubscriptionLimits(long nowNanos) {
        this(new Semaphore(Subscription.MOST), Window.adaptive(nowNanos));
    }
}
