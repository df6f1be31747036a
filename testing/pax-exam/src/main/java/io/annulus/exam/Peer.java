package io.annulus.exam;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** A further Karaf, in the same cluster as that of the test. Its calls block. Not thread-safe. */
@ProviderType
public interface Peer {

    /** Its name in the cluster. */
    String name();

    /**
     * Reads a key through this node, and returns its value, its siblings or an empty list.
     *
     * @throws IllegalStateException if the read fails, with the node's error message
     */
    List<byte[]> get(String keyspace, byte[] key);

    /**
     * Stores or overwrites a value through this node.
     *
     * @throws IllegalStateException if the write fails, with the node's error message
     */
    void put(String keyspace, byte[] key, byte[] value);

    /**
     * Runs a console command as an administrator, and returns its output. It waits for a command whose component is still starting.
     *
     * @throws IllegalStateException if the command fails, with its error message
     */
    String run(String command);

    /** Kills the process, as {@code kill -9} does. */
    void kill();

    /** Starts the process again after {@link #kill}, with its data. The next call waits until it serves. */
    void restart();
}
