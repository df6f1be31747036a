package io.annulus.benchmarks.storage;

import io.annulus.api.storage.Durability;
import io.annulus.benchmarks.harness.Program;

/** An engine that the benchmark can measure. */
enum EngineKind {
    /** RocksDB through its Java binding. */
    ROCKSDB("io.annulus.benchmarks.peers.storage.RocksDbEngine"),
    /** The storage engine of Annulus. */
    ANNULUS("io.annulus.benchmarks.storage.AnnulusEngine"),
    /** The storage engine of Annulus, read on the caller's thread whenever memory can answer. */
    ANNULUS_LOCAL("io.annulus.benchmarks.storage.AnnulusEngine$Local"),
    /** H2's MVStore, which has no write-ahead log. */
    MVSTORE("io.annulus.benchmarks.peers.storage.MvStoreEngine"),
    /** The Java port of LevelDB, whose log cannot be turned off. */
    LEVELDB("io.annulus.benchmarks.peers.storage.LevelDbEngine"),
    /** LMDB, a memory-mapped B+ tree. */
    LMDB("io.annulus.benchmarks.peers.storage.LmdbEngine");

    private final String className;

    EngineKind(String className) {
        this.className = className;
    }

    boolean isAnnulus() {
        return this == ANNULUS || this == ANNULUS_LOCAL;
    }

    Engine create() {
        return Program.instantiate(className, Engine.class);
    }

    /** The requested durability, or the nearest one that this engine offers. */
    Durability nearest(Durability requested) {
        if (this == MVSTORE && requested == Durability.WRITTEN) {
            return Durability.MEMORY;
        }
        return this == LEVELDB && requested == Durability.MEMORY ? Durability.WRITTEN : requested;
    }
}
