package io.annulus.api.map;

import java.util.List;
import java.util.function.BinaryOperator;

/**
 * How a map turns values that are in conflict into one. Computes on both sides of a partition, or in two regions, leave such siblings in a causal
 * keyspace, and the next write replaces them. Of concurrent puts the latest counts, with no resolution.
 *
 * @param <V> the type of the values
 */
@FunctionalInterface
public interface Siblings<V> {
    /** @param values at least two, the oldest first by the clocks of the nodes that wrote them, and in the same order on every node */
    V resolve(List<V> values);

    /** The value that was written last by the clock. It discards the others, which the node reports as a problem. */
    static <V> Siblings<V> newest() {
        return values -> values.get(values.size() - 1);
    }

    /** The values combined from the oldest to the newest. The function should be commutative, associative and idempotent. */
    static <V> Siblings<V> merge(BinaryOperator<V> function) {
        return new Merged<>(function);
    }

    /** The read fails with an {@link IllegalStateException}. */
    static <V> Siblings<V> error() {
        return values -> {
            throw new IllegalStateException(
                    "The key has " + values.size()
                            + " values from concurrent writes. Put a value to replace them, or use Siblings.newest() or Siblings.merge().");
        };
    }
}
