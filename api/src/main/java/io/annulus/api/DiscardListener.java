package io.annulus.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives each acknowledged write that a last-write-wins keyspace discarded, because a write with a later timestamp had arrived first. A
 * node reports the writes made through it, so register the listener as an OSGi service on each node whose bundles write.
 */
@ConsumerType
public interface DiscardListener {

    /** Reports a discarded write. It is called concurrently on the store's threads, and may itself write. */
    void discarded(DiscardedWrite write);
}
