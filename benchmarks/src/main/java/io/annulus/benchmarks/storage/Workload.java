package io.annulus.benchmarks.storage;

/** An access pattern, named as in {@code db_bench} and YCSB. */
enum Workload {
    /** Writes every key once into an empty store, in key order. */
    FILLSEQ,
    /** Writes every key once into an empty store, in random order. */
    FILLRANDOM,
    /** Overwrites uniformly chosen keys. */
    OVERWRITE,
    /** Reads uniformly chosen keys. */
    READUNIFORM,
    /** Reads Zipfian keys. */
    READZIPF,
    /** Reads keys that do not exist and lie between existing ones. */
    READMISSING,
    /** Reads uniformly chosen keys while one more thread writes at a fixed rate. */
    READWHILEWRITING,
    /** Reads uniformly chosen keys after a restart, with the store's files evicted from the page cache. */
    READCOLD,
    /** Half reads and half writes, Zipfian. */
    YCSBA,
    /** 95 % reads and 5 % writes, Zipfian. */
    YCSBB,
    /** Only reads, Zipfian. */
    YCSBC,
    /** 95 % reads that prefer recent keys, and 5 % inserts. */
    YCSBD,
    /** Half reads and half read-modify-writes, Zipfian. */
    YCSBF;

    /** Whether the workload reads from a store that is meant to have filled its caches. */
    boolean readsWarm() {
        return !isFill() && this != OVERWRITE && this != READCOLD;
    }

    boolean isFill() {
        return this == FILLSEQ || this == FILLRANDOM;
    }
}
