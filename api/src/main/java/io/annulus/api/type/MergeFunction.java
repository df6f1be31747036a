package io.annulus.api.type;

import java.util.random.RandomGenerator;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Merges the siblings of a key on read, in a causal keyspace with {@code merge=NAME} in {@code annulus.keyspace-*.cfg}. Register it as an
 * OSGi service on every node.
 *
 * <p>It must be pure, commutative, associative and idempotent. {@link MergeLaws} checks that at registration, and a function that fails is
 * not used. Without a usable function, reads return the siblings and the reason.
 */
@ConsumerType
public interface MergeFunction {

    /** The name by which keyspaces select it. If its behaviour changes, give it a new name, such as {@code cart-2}. */
    String name();

    /**
     * Merges two values without modifying them. It is called concurrently on the store's threads.
     *
     * @throws RuntimeException if a value cannot be parsed; the read then returns the siblings
     */
    byte[] merge(byte[] left, byte[] right);

    /** Returns a random valid value, as input for {@link MergeLaws}. */
    byte[] sample(RandomGenerator random);
}
