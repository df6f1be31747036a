package io.annulus.transport.aeron;

import io.annulus.transport.TrafficClass;
import io.annulus.transport.frame.Frame;

/** Takes the messages that arrive. Called by the thread that runs Aeron. */
interface Inbox {

    /** While this is false, messages stay in Aeron's buffers, and its flow control stops their senders. */
    default boolean hasRoom(TrafficClass traffic) {
        return true;
    }

    void add(TrafficClass traffic, Frame frame, int bytes);

    /** Aeron has received and sent what it could in this turn. */
    default void turnEnded(long nowNanos) {}
}
