package io.annulus.spi.runtime;

import io.annulus.spi.health.LoopFault;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.loop.Delays;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The one thread that owns the protocol state of a node. Nothing that runs on it blocks, waits or touches a file. A task
 * that throws is reported by the loop and does not stop it.
 */
@ProviderType
public interface EventLoop {

    /**
     * Queues a task of an outside caller, from any thread.
     *
     * @return false, and the task will never run, when the queue of outside tasks is full or the loop has stopped
     */
    boolean tryExecute(Runnable task);

    /** As {@link #tryExecute} and in the same order, but a full queue does not refuse it, because another limit bounds the number of such tasks. */
    default boolean tryExecuteAdmitted(Runnable task) {
        return tryExecute(task);
    }

    /**
     * Queues the completion of work that the loop itself began, from any thread; never refused while the loop runs, since
     * the number of such tasks is bounded by the work that was admitted. Ignored after the loop has stopped.
     */
    void execute(Runnable task);

    /**
     * Runs a task once, after a delay; call it on the loop only.
     *
     * @param delayNanos nanoseconds from now; 0 or less is the loop's next turn
     */
    Cancellable schedule(long delayNanos, Runnable task);

    /** Adds a source of work until it is cancelled; any thread. A poll under way may still end after the cancel. */
    Cancellable addPollable(Pollable pollable);

    /** Whether the calling thread is the loop. */
    boolean onLoop();

    /** Why the loop runs no tasks; empty while it does, and after an orderly stop. Any thread. */
    default Optional<LoopFault> fault() {
        return Optional.empty();
    }

    /** Calls a listener on another thread, many times a second while there is a {@link #fault}; it must not block. Any thread. */
    default Cancellable onFault(Consumer<LoopFault> listener) {
        return () -> {};
    }

    /** What background work may take from the clients; a loop without a budget of its own sets no limit. Use the result on the loop only. */
    default Budget background() {
        return new Budget(() -> 0);
    }

    /** Where the node's parts report what delays requests. Any thread. */
    default Delays delays() {
        return Delays.NONE;
    }

    /** As {@link #execute}, for the next short slice of a background job. Clients' requests run between any two such slices. */
    default void executeInBackground(Runnable slice) {
        execute(slice);
    }
}
