package io.annulus.benchmarks.cluster;

/** A store and the configuration in which it is measured. Every key has three replicas. */
public enum Contender {
    /** Annulus with the default keyspace settings and plain puts and gets. */
    ANNULUS(Product.ANNULUS),
    /** Annulus with synced quorum writes and quorum reads in a last-write-wins keyspace. */
    ANNULUS_LWW(Product.ANNULUS),
    /** The same with R = 1 and W = 1. */
    ANNULUS_ONE(Product.ANNULUS),
    /** As {@link #ANNULUS}, where every write is an {@code update()}. */
    ANNULUS_CAUSAL(Product.ANNULUS),
    /** Annulus with a linearizable keyspace, where every write is a compare-and-set by version. */
    ANNULUS_CAS(Product.ANNULUS),
    /** Annulus with gets and puts in a linearizable keyspace. */
    ANNULUS_LINEARIZABLE(Product.ANNULUS),
    /** As {@link #ANNULUS}, with further keyspaces for the {@link Task tasks} that need other data. */
    ANNULUS_TASKS(Product.ANNULUS),
    /** Hazelcast with one synchronous and one asynchronous backup. */
    HAZELCAST(Product.HAZELCAST),
    /** Cassandra at QUORUM with a commit log that syncs before each acknowledgment. */
    CASSANDRA(Product.CASSANDRA),
    /** Cassandra, where every write is a lightweight transaction on a version column, with Paxos v2. */
    CASSANDRA_LWT(Product.CASSANDRA),
    /** Ignite with two synchronous backups and a synced write-ahead log. */
    IGNITE(Product.IGNITE),
    /** etcd with synced writes and linearizable reads. */
    ETCD(Product.ETCD);

    private final Product product;

    Contender(Product product) {
        this.product = product;
    }

    Product product() {
        return product;
    }
}
