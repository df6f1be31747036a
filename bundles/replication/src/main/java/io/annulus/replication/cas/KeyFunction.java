package io.annulus.replication.cas;

import java.util.Optional;
import java.util.function.Consumer;

/** The function of an update, which runs on another thread. Both methods are called on the event loop. */
public interface KeyFunction {
    /**
     * What one call has returned.
     *
     * @param writes false if the function failed, which leaves the key unchanged
     * @param value the new value, empty to delete the key
     */
    record Result(boolean writes, Optional<byte[]> value) {
        public static final Result FAILED = new Result(false, Optional.empty());

        public int bytes() {
            return value.map(bytes -> bytes.length).orElse(0);
        }
    }

    /** Starts a call. {@code returned} runs in a later turn of the event loop, or never if the function blocks. */
    void call(Optional<byte[]> current, Consumer<Result> returned);

    /** The update has ended, and no longer holds a result. */
    void release();
}
