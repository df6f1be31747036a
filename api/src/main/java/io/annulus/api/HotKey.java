package io.annulus.api;

import java.util.Arrays;
import java.util.Objects;

/**
 * A key that a node's clients used often during a {@linkplain Annulus#hotKeys sample}. The counts are never too high, and together too low by at most a thousandth
 * of all calls.
 *
 * @param reads the calls that only read it
 * @param writes its puts, deletes, updates, conditional writes and CRDT changes
 */
public record HotKey(String keyspace, byte[] key, long reads, long writes) {

    public HotKey {
        Objects.requireNonNull(keyspace, "keyspace");
        key = key.clone();
    }

    @Override
    public byte[] key() {
        return key.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HotKey that
                && keyspace.equals(that.keyspace)
                && Arrays.equals(key, that.key)
                && reads == that.reads
                && writes == that.writes;
    }

    @Override
    public int hashCode() {
        return Objects.hash(keyspace, Arrays.hashCode(key), reads, writes);
    }
}
