package io.annulus.api.transfer;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.spi.health.Blocking;
import java.util.Optional;

/** Deletes all keys of a keyspace, one by one. The tombstones keep a node that was down from bringing any back, and compaction frees the values' space. */
public final class Truncation {
    private Truncation() {}

    /**
     * Deletes every key that any owner holds or, while one is down, that a quorum holds. Keys that are written meanwhile may stay.
     *
     * @return the number of deleted keys
     * @throws AnnulusException if an arc had no quorum for a minute; run it again
     */
    public static long run(Keyspace keyspace, Progress progress) throws InterruptedException {
        WriteOptions strict =
                WriteOptions.overwriting().withLevel(WriteOptions.Level.QUORUM).withSloppy(false);
        long deleted = 0;
        for (Optional<Cursor> next = Optional.of(Cursor.start().keysOnly()); next.isPresent(); ) {
            Cursor cursor = next.get();
            Chunk<Item> page = Retries.call(progress, () -> read(keyspace, cursor));
            Retries.batch(
                    progress, page.items().stream().map(Item::key).toList(), keys -> keyspace.deleteAll(keys, strict));
            deleted += page.items().size();
            next = page.next();
            progress.at(deleted, next.map(Cursor::position).orElse(1.0));
        }
        return deleted;
    }

    private static Chunk<Item> read(Keyspace keyspace, Cursor cursor) {
        try {
            return Blocking.await(keyspace.iterate(cursor, ReadOptions.all()));
        } catch (UnavailableException ownerMissing) {
            return Blocking.await(keyspace.iterate(cursor, ReadOptions.quorum()));
        }
    }
}
