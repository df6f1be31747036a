package io.annulus.embedded;

import io.annulus.replication.ReplicationConfig;
import io.annulus.spi.memory.MemoryLimit;
import io.annulus.storage.disk.DiskStorageConfig;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.ClientKeys;
import io.annulus.support.config.keys.ReplicationKeys;
import io.annulus.support.config.keys.StorageKeys;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The main memory and disk limits of a node. {@link AnnulusConfig#with(String, String)} sets these and all others by key.
 *
 * @param memtableBytes the size at which memtables are flushed to SSTables; three times as much may be in memory
 * @param blockCacheBytes the size of the cache of decompressed SSTable blocks; 0 disables it
 * @param reserveBytes the free disk space below which writes are rejected
 * @param maxInFlight the maximum number of reads that this node coordinates at a time, and likewise of writes, 1 to 1000000; further ones wait
 * @param maxInFlightBytes the memory for the operations that run or wait, at least 8 MiB; further ones are rejected
 * @param maxHintBytes the disk space for all hints, as {@code max.hint.bytes}
 */
public record NodeLimits(
        long memtableBytes,
        long blockCacheBytes,
        long reserveBytes,
        int maxInFlight,
        long maxInFlightBytes,
        long maxHintBytes) {

    /**
     * As in Karaf: derived from this JVM's maximum heap, so that one node takes at most two thirds of a heap of 256 MiB or more.
     * Lower them when several nodes share a JVM.
     */
    public static NodeLimits defaults() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return new NodeLimits(
                MemoryLimit.MEMTABLE.defaultBytes(heapBytes),
                MemoryLimit.BLOCK_CACHE.defaultBytes(heapBytes),
                StorageKeys.RESERVE_BYTES.defaultValue(),
                ReplicationKeys.MAX_IN_FLIGHT.defaultValue(),
                MemoryLimit.IN_FLIGHT.defaultBytes(heapBytes),
                ReplicationKeys.MAX_HINT_BYTES.defaultValue());
    }

    /** Returns a copy with other memory limits. Three memtables and the cache must fit into the heap. */
    public NodeLimits withMemory(long memtable, long blockCache) {
        return new NodeLimits(memtable, blockCache, reserveBytes, maxInFlight, maxInFlightBytes, maxHintBytes);
    }

    /** Returns a copy with another disk reserve. */
    public NodeLimits withReserve(long bytes) {
        return new NodeLimits(memtableBytes, blockCacheBytes, bytes, maxInFlight, maxInFlightBytes, maxHintBytes);
    }

    /** Returns a copy with other limits on operations in flight. */
    public NodeLimits withInFlight(int operations, long bytes) {
        return new NodeLimits(memtableBytes, blockCacheBytes, reserveBytes, operations, bytes, maxHintBytes);
    }

    /** A warning for each client limit, because the application is not a bundle. */
    static Stream<String> ignoredIn(Configuration keys) {
        return keys.instances(ClientKeys.FILE).values().stream()
                .flatMap(client -> Stream.of(ClientKeys.OPERATIONS, ClientKeys.BYTES, ClientKeys.PER_SECOND)
                        .filter(limit -> client.get(limit).longValue() > 0)
                        .map(client::describe))
                .map(
                        limit -> limit + " is ignored, because client limits apply only to bundles in Karaf. Remove it."
                                + " To limit an embedded node, set max.in.flight or max.in.flight.bytes of annulus.replication.");
    }

    /** These, with the limits that a configuration sets. */
    NodeLimits with(Configuration changed) {
        Values storage = changed.values(StorageKeys.FILE);
        Values replication = changed.values(ReplicationKeys.FILE);
        NodeLimits auto = defaults();
        return new NodeLimits(
                storage.isSet(StorageKeys.MEMTABLE_BYTES)
                        ? storage.get(StorageKeys.MEMTABLE_BYTES).orElse(auto.memtableBytes)
                        : memtableBytes,
                storage.isSet(StorageKeys.BLOCK_CACHE_BYTES)
                        ? storage.get(StorageKeys.BLOCK_CACHE_BYTES).orElse(auto.blockCacheBytes)
                        : blockCacheBytes,
                storage.isSet(StorageKeys.RESERVE_BYTES) ? storage.get(StorageKeys.RESERVE_BYTES) : reserveBytes,
                replication.isSet(ReplicationKeys.MAX_IN_FLIGHT)
                        ? replication.get(ReplicationKeys.MAX_IN_FLIGHT)
                        : maxInFlight,
                replication.isSet(ReplicationKeys.MAX_IN_FLIGHT_BYTES)
                        ? replication.get(ReplicationKeys.MAX_IN_FLIGHT_BYTES).orElse(auto.maxInFlightBytes)
                        : maxInFlightBytes,
                replication.isSet(ReplicationKeys.MAX_HINT_BYTES)
                        ? replication.get(ReplicationKeys.MAX_HINT_BYTES)
                        : maxHintBytes);
    }

    /** These limits replace the values afterwards, because they may lie below the ranges of the keys. */
    DiskStorageConfig storage(Values values, Path directory) {
        DiskStorageConfig standard = DiskStorageConfig.of(values, directory);
        return standard.withSpace(memtableBytes, blockCacheBytes, reserveBytes);
    }

    ReplicationConfig replication(Values values) {
        return ReplicationConfig.of(
                withRequestLimits(values), Runtime.getRuntime().maxMemory());
    }

    /** The settings with these limits, for the doctor. */
    Configuration addTo(Configuration keys) {
        Values storage = keys.values(StorageKeys.FILE)
                .with(StorageKeys.MEMTABLE_BYTES, Long.toString(memtableBytes))
                .with(StorageKeys.BLOCK_CACHE_BYTES, Long.toString(blockCacheBytes))
                .with(StorageKeys.RESERVE_BYTES, Long.toString(reserveBytes));
        return keys.with(StorageKeys.FILE.pid(), storage)
                .with(ReplicationKeys.FILE.pid(), withRequestLimits(keys.values(ReplicationKeys.FILE)));
    }

    private Values withRequestLimits(Values values) {
        return values.with(ReplicationKeys.MAX_IN_FLIGHT, Integer.toString(maxInFlight))
                .with(ReplicationKeys.MAX_IN_FLIGHT_BYTES, Long.toString(maxInFlightBytes))
                .with(ReplicationKeys.MAX_HINT_BYTES, Long.toString(maxHintBytes));
    }
}
