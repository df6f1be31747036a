package io.annulus.exam;

import java.util.List;

/** A node in a separate process, in the same cluster as the Karaf node. Not thread-safe. */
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

    /** Kills the process, as {@code kill -9} does. */
    void kill();

    /** Starts the process again after {@link #kill}, with its data. */
    void restart();
}
