package io.annulus.exam;

import org.osgi.annotation.versioning.ProviderType;

/**
 * The further Karafs that {@link AnnulusOptions#withPeers} starts. A test gets them by injection, with {@code @Inject Peers peers}, once they
 * serve. They stop with the test's Karaf.
 */
@ProviderType
public interface Peers {

    /**
     * Returns one peer.
     *
     * @param number from 1
     */
    Peer peer(int number);

    /**
     * Waits until a running peer has the lease of a singleton, and returns that peer. A test cannot kill its own Karaf, so if the singleton runs
     * there, its bundle is stopped until a peer has taken over. Look up that bundle's services again afterwards.
     *
     * @throws IllegalStateException if no peer has the lease within two minutes
     */
    Peer running(String keyspace, String singleton);

    /**
     * Runs a console command in the test's own Karaf, as {@link Peer#run} does on a peer.
     *
     * @throws IllegalStateException if the command fails, with its error message
     */
    String runHere(String command);
}
