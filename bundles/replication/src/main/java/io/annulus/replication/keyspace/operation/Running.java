package io.annulus.replication.keyspace.operation;

import io.annulus.spi.runtime.Completion;

/** An admitted operation that has started. Event loop only. */
public interface Running<T> extends Completion<T> {

    /** Gives its places in the consumer's windows to other operations, because it only waits for one that keeps its own. */
    void standAside();
}
