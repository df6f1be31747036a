package io.annulus.benchmarks.cluster;

/** A client that chooses its own operations, waits for each, and throws if it fails. Any thread. */
public interface BlockingClient {
    /** Writes the next of the initial records. */
    void insert();

    void operate();
}
