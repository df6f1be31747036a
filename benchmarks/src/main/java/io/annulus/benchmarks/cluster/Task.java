package io.annulus.benchmarks.cluster;

/** What a {@link StandingCluster} does for one turn. Only the first four work with every store. */
public enum Task {
    /** The first puts of the cluster, each to a new key. It must be the first task. */
    COLD,
    /** Plain puts to Zipfian keys. */
    WRITES,
    /** Half reads and half writes. */
    MIX,
    /** Plain gets. */
    READS,
    /** The mix at 1,000 operations per second. */
    MIX_1000,
    /** No requests. */
    IDLE,
    /** A second of writes, so that turns find the memtables at different levels, and then a full collection. */
    HEAP,
    /** YCSB's workload A on blocking threads. */
    YCSB,
    /** Writes of 100 kB to a hundredth of the keys. */
    LARGE,
    /** Writes to ten times the keys, chosen uniformly. */
    UNIFORM,
    /** {@code update()} in a keyspace with the default settings. */
    UPDATE,
    /** Quorum writes in a last-write-wins keyspace. */
    LWW,
    /** The kill test. It must be the last task. */
    KILL
}
