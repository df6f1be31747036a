package io.annulus.api.bulk;

import io.annulus.api.AnnulusException;
import java.util.Objects;
import java.util.Optional;

/**
 * What a batch did with one key. Exactly one of result and failure is present.
 *
 * @param <T> the result of a single operation
 */
public record KeyResult<T>(byte[] key, Optional<T> result, Optional<AnnulusException> failure) {
    /** The most keys in one batch. */
    public static final int MOST_KEYS = 100_000;

    /** The most bytes of values that a batch of reads returns. Keys that were not begun by then fail. */
    public static final long MOST_READ_BYTES = 256L << 20;

    public KeyResult {
        Objects.requireNonNull(key, "key");
        if (result.isPresent() == failure.isPresent()) {
            throw new IllegalArgumentException("A key's outcome must have either a result or a failure.");
        }
    }

    /** @throws AnnulusException the key's failure */
    public T orElseThrow() {
        return result.orElseThrow(failure::orElseThrow);
    }
}
