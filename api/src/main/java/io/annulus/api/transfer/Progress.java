package io.annulus.api.transfer;

import java.time.Duration;

/** Follows a long operation, on its thread. */
@FunctionalInterface
public interface Progress {
    /** Ignores the progress. */
    Progress NONE = (keys, share) -> {};

    /**
     * @param keys how many are done
     * @param share how much of the work is done, from 0 to 1
     */
    void at(long keys, double share);

    /** Receives a sentence about something that was left out or discarded. */
    default void note(String text) {}

    /** Waits before a failed step is tried again. With a test cluster, let its virtual time pass here. */
    default void pause(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }
}
