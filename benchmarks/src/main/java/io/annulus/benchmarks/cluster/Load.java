package io.annulus.benchmarks.cluster;

import io.annulus.rig.load.ClosedLoop;
import io.annulus.rig.process.Await;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;

/** A running stream of operations. */
interface Load {

    /** How long {@link #stop} waits for operations in flight. */
    long DRAIN_SECONDS = 30;

    /** Names the window in which an operation counts if it ends now. Any thread. */
    interface Listener {
        Window window();
    }

    /** A load that keeps a fixed number of operations in flight. */
    static Load closed(int inFlight, IntFunction<ClosedLoop.Caller> callers) {
        AtomicBoolean goesOn = new AtomicBoolean(true);
        ClosedLoop loop = new ClosedLoop(inFlight, Await.NEW_THREAD, goesOn::get, callers);
        return () -> {
            goesOn.set(false);
            return loop.awaitEnd(DRAIN_SECONDS);
        };
    }

    /** Stops sending, waits for the operations in flight, and returns the number of those that got no reply. */
    int stop() throws InterruptedException;
}
