package io.annulus.api;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/** Computes the next value of a key from its current values. It runs on a callback thread, possibly more than once. */
@FunctionalInterface
@ConsumerType
public interface Merge {

    /**
     * The next value.
     *
     * @param values the current value, or none; several, oldest first, if writes are in conflict
     * @return the new value; empty deletes the key
     */
    Optional<byte[]> apply(List<byte[]> values);
}
