package io.annulus.runtime.system;

import io.annulus.spi.health.LoopFault;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.text.EscapedLog;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows whether a loop is dead or stuck, and tells listeners. The loop counts its steps here; the watchdog inspects; any thread reads. */
final class LoopMonitor {

    /** A loop that has been in one task this long, or has overslept by this much, is stuck. */
    static final long STUCK_MILLIS = 5_000;

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(LoopMonitor.class));

    private final Thread thread;

    /** Each lease has one, so adding and removing must not copy them all. */
    private final Set<Consumer<LoopFault>> listeners = ConcurrentHashMap.newKeySet();

    /** Written by the loop, read by the watchdog. */
    private final AtomicLong steps = new AtomicLong();

    /** Set by the loop once; only a reference, because there may be no memory for more. */
    private volatile Throwable failure;

    /** Written by the watchdog, read by any thread. */
    private volatile Optional<LoopFault> stall = Optional.empty();

    private long seenSteps;
    private long sinceStepMillis;
    private long stalledMillis;
    private String place = "";

    LoopMonitor(Thread thread) {
        this.thread = thread;
    }

    /** The loop begins a task or a turn. */
    void step() {
        steps.lazySet(steps.getPlain() + 1);
    }

    void died(Throwable cause) {
        failure = cause;
    }

    /** The error that stopped the loop; null while it runs and after a close. */
    Throwable failure() {
        return failure;
    }

    Optional<LoopFault> fault() {
        Throwable cause = failure;
        return cause == null
                ? stall
                : Optional.of(new LoopFault(
                        Long.MAX_VALUE,
                        "the event loop has died (" + cause
                                + "); fix the cause shown in the log and restart the node"));
    }

    Cancellable listen(Consumer<LoopFault> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /**
     * Runs on the watchdog's thread.
     *
     * @param allowedMillis how long after its last step the loop may sleep; only time beyond that counts as a stall
     */
    void inspect(long elapsedMillis, long allowedMillis) {
        long now = steps.get();
        sinceStepMillis = now == seenSteps && thread.isAlive() ? sinceStepMillis + elapsedMillis : 0;
        // A long sleep that has just been ended by a wake-up adds only this period.
        stalledMillis = Math.min(stalledMillis + elapsedMillis, Math.max(0, sinceStepMillis - allowedMillis));
        seenSteps = now;
        if (stalledMillis >= STUCK_MILLIS) {
            if (stall.isEmpty()) {
                place = Watchdog.placeOf(thread);
                LOG.error(
                        "The event loop on thread {} is stuck at {}. Operations fail until it resumes.",
                        thread.getName(),
                        place);
            }
            stall = Optional.of(new LoopFault(
                    stalledMillis,
                    "the event loop has been stuck for " + stalledMillis / 1_000 + " s at " + place
                            + "; take a thread dump, and restart the node if this persists"));
        } else if (stall.isPresent()) {
            stall = Optional.empty();
            LOG.info("The event loop is no longer stuck.");
        }
        fault().ifPresent(fault -> listeners.forEach(listener -> listener.accept(fault)));
    }
}
