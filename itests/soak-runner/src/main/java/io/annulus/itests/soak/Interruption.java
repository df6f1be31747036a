package io.annulus.itests.soak;

import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.ChildProgram;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Ends a run when the JVM gets a signal, and delays the exit by up to a minute so that the run can write its page. */
final class Interruption {
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread driver = Thread.currentThread();
    private boolean isDriving = true;

    /** Call it, like the other methods, on the thread that drives the run. */
    Interruption(RunRecord run) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            breakOff(run);
            ended.orTimeout(1, TimeUnit.MINUTES).join();
        }));
    }

    private synchronized void breakOff(RunRecord run) {
        if (isDriving) {
            run.interrupt();
            driver.interrupt();
            // This fails the calls in flight, which do not heed the interrupt.
            ChildProgram.killDescendants();
        }
    }

    /** From now on, a signal only waits. */
    synchronized void beginReport() {
        isDriving = false;
        Thread.interrupted();
    }

    void allowExit() {
        ended.complete(null);
    }
}
