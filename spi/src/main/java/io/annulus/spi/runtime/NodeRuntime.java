package io.annulus.spi.runtime;

import io.annulus.spi.health.Callbacks;
import io.annulus.spi.health.ProblemBoard;
import java.util.List;
import java.util.concurrent.Executor;
import org.osgi.annotation.versioning.ProviderType;

/** The running node: its loop and what its protocol code may use. One service of this type per node. */
@ProviderType
public interface NodeRuntime {

    /** The loop that owns the protocol state. */
    EventLoop loop();

    /** The loop that runs the transport, and nothing else unless it is {@link #loop()}. Any thread. */
    default EventLoop networkLoop() {
        return loop();
    }

    /** The clocks. */
    TimeSource time();

    /** Randomness. */
    RandomSource random();

    /** The hybrid clock; on the loop only. */
    HybridClock clock();

    /** Where stages of administrative calls complete: bounded threads of the store, never the loop. */
    Executor callbacks();

    /**
     * Where the stages of one consumer complete. Callers that give the same name share threads and limits.
     *
     * @param consumer its name in messages, such as {@code bundle org.example.cart 1.0.0 [57]}
     */
    default Callbacks callbacksOf(String consumer) {
        return callbacks()::execute;
    }

    /** Where the parts of this node report problems; a runtime without a board of its own shows none of them. */
    default ProblemBoard problems() {
        return new ProblemBoard();
    }

    /** Where tasks wait for the loop, and results for those who take them; on the loop only. */
    default List<Stage> stages() {
        return List.of();
    }

    /** Addresses of host names; on the loop only. */
    default NameResolver names() {
        return NameResolver.NONE;
    }

    /** Whether the node runs with {@code in.memory = true}, so that nothing it stores is durable. Any thread. */
    default boolean isInMemory() {
        return false;
    }
}
