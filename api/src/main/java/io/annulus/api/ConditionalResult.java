package io.annulus.api;

import java.util.Objects;
import java.util.Optional;

/**
 * The result of a conditional write. A refusal is a linearizable read of the key.
 *
 * @param applied whether the condition held and the write was applied
 * @param version if applied, the version of the write, which for a delete is not that of the absent key, 0; otherwise the key's version, or 0 if it is absent
 * @param current if not applied, the key's value; otherwise empty
 * @param receipt the owners that voted
 */
public record ConditionalResult(boolean applied, long version, Optional<byte[]> current, Receipt receipt) {
    public ConditionalResult {
        Objects.requireNonNull(current, "current");
        Objects.requireNonNull(receipt, "receipt");
    }
}
