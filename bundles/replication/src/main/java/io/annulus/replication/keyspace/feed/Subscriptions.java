package io.annulus.replication.keyspace.feed;

import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;

/** Starts the watches and feeds of a handle. Any thread. */
public interface Subscriptions {

    /** @param key not used by the caller afterwards */
    Subscription watch(byte[] key, KeyListener listener);

    Subscription follow(FeedCursor cursor, KeyListener listener);
}
