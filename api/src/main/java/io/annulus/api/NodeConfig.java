package io.annulus.api;

/**
 * The configuration of an embedded node, for {@link Annulus#start}. {@code AnnulusConfig} of the module {@code annulus-embedded} implements
 * it. Karaf needs none, because the node is a service there.
 *
 * @param <N> the running node
 */
public interface NodeConfig<N extends AutoCloseable> {

    /** Starts the node. */
    N start();
}
