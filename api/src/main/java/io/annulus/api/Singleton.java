package io.annulus.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Work that runs on one node of the cluster at a time. In OSGi, register it on each node as a service with the properties {@code kv.keyspace}
 * and {@value #NAME}; in plain Java, pass it to {@link Leases#run}.
 *
 * <p>The two methods may take long, because the lease is renewed meanwhile. They are called in turns, unless the lease is lost or must be given up while
 * {@link #start} runs. Then {@link #stop} is called on another thread, and again after the start has returned. After a loss that happens at once, and
 * otherwise after a second. So a start may do the work itself until it is stopped.
 */
@ConsumerType
public interface Singleton {
    /** The service property with the name of the lease. */
    String NAME = "kv.singleton";

    /** The optional service property with the lease's duration in milliseconds; 10,000 by default. */
    String LEASE_MILLIS = "kv.lease.millis";

    /**
     * This node has the lease now, and renews it. If this throws, the exception is logged, the lease is left to expire, and {@link #stop} is not
     * called.
     *
     * @param token the fencing token, for whatever the work changes
     */
    void start(long token);

    /** The lease is lost, or is about to be released. After a long pause of this process, another node may have started already. */
    void stop();
}
