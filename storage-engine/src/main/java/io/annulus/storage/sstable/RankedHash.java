package io.annulus.storage.sstable;

/**
 * What a Merkle leaf needs to know of a record.
 *
 * @param rank decides whether the record wins a join
 * @param hash its {@link io.annulus.spi.repair.RecordHash}
 */
public record RankedHash(long rank, long hash) {}
