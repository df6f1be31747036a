package io.annulus.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives the writes that lost to a later timestamp. A causal keyspace reports a value that was {@linkplain ReadResult#passedOver passed over}
 * on the node whose write or purge removes it, and may do so more than once. A last-write-wins keyspace reports a write on the node through which
 * it was made, if the later one had arrived first. Register the listener as an OSGi service on every node.
 */
@ConsumerType
public interface DiscardListener {

    /** Reports a discarded write. It is called concurrently on the store's threads, and may itself write. */
    void discarded(DiscardedWrite write);
}
