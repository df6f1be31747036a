package io.annulus.exam;

/**
 * The nodes that {@link AnnulusOptions#withPeers} starts in separate processes. A test in Karaf gets them by injection, with {@code @Inject
 * Peers peers}. They stop with Karaf.
 */
public interface Peers {

    /**
     * Returns one peer.
     *
     * @param number from 1
     */
    Peer peer(int number);
}
