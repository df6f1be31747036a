package io.annulus.storage;

import io.annulus.api.ring.Token;
import io.annulus.storage.sstable.SSTable;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the SSTables of a view that may cover a token, without visiting the others. The token space is divided into equal buckets,
 * about as many as there are tables. Shards are cut by halving the same space, so a bucket lists about one table per run.
 * Immutable.
 */
final class TablesByToken {

    private static final int MAX_BITS = 12;

    private final int bits;
    private final int[][] buckets;

    TablesByToken(List<SSTable> tables) {
        bits = Math.min(MAX_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(tables.size()));
        buckets = new int[1 << bits][0];
        for (int position = 0; position < tables.size(); position++) {
            int last = bucket(tables.get(position).info().last());
            for (int bucket = bucket(tables.get(position).info().first()); bucket <= last; bucket++) {
                int size = buckets[bucket].length;
                buckets[bucket] = Arrays.copyOf(buckets[bucket], size + 1);
                buckets[bucket][size] = position;
            }
        }
    }

    /** Ascending positions in the list of tables, including all that cover the token. The caller must not change the array. */
    int[] near(Token token) {
        return buckets[bucket(token)];
    }

    /** Shifts in two steps, because a shift by 64 bits would have no effect. */
    private int bucket(Token token) {
        return (int) (token.high() >>> 1 >>> Long.SIZE - 1 - bits);
    }
}
