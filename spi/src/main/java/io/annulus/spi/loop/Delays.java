package io.annulus.spi.loop;

import io.annulus.api.Operation;
import java.util.List;

/** Explains a node's slowest requests by the delays that its parts report. The default methods record nothing. Any thread. */
public interface Delays {

    /** For a loop whose time is simulated. */
    Delays NONE = new Delays() {};

    /** The monotonic clock of the other methods. */
    default long nanos() {
        return 0;
    }

    /** Reports work that began at the given time and has just ended. Short work is ignored. */
    default void workEnded(Wait kind, long beginNanos) {}

    /** @param queuedNanos how long after its call the request started */
    default void requestEnded(String keyspace, Operation operation, long beginNanos, long queuedNanos, long endNanos) {}

    /** The slowest requests of the last minutes, the slowest first. */
    default List<SlowRequest> slowest() {
        return List.of();
    }
}
