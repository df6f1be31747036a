package io.annulus.api;

import io.annulus.api.storage.Compression;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.TableOptions;
import java.util.Objects;

/**
 * How the replicas of a keyspace keep its records; nodes need to agree only on {@code linearizable}.
 *
 * @param durability what must have become of a write on a replica before that acknowledges it; receipts name it
 * @param compression of sorted tables and large records
 * @param filterBits bits of filters for each key, 1 to 64
 * @param tuning trades reads against the writing of compaction, -8 to 8
 * @param linearizable whether a record holds a replica's votes in consensus; see {@link KeyspaceSettings#linearizable}
 */
public record KeyspaceStorage(
        Durability durability, Compression compression, int filterBits, int tuning, boolean linearizable) {

    /** Synced, LZ4, and what suits most. */
    public static final KeyspaceStorage DEFAULT = of(TableOptions.DEFAULT);

    public KeyspaceStorage {
        Objects.requireNonNull(durability, "durability");
        Objects.requireNonNull(compression, "compression");
    }

    /** For a keyspace that is not linearizable. */
    public KeyspaceStorage(Durability durability, Compression compression, int filterBits, int tuning) {
        this(durability, compression, filterBits, tuning, false);
    }

    /** This, for a linearizable keyspace. */
    KeyspaceStorage asLinearizable() {
        return new KeyspaceStorage(durability, compression, filterBits, tuning, true);
    }

    /** As the options of a table say. */
    private static KeyspaceStorage of(TableOptions options) {
        return new KeyspaceStorage(options.durability(), options.compression(), options.filterBits(), options.tuning());
    }

    /** This, with another durability. */
    public KeyspaceStorage with(Durability other) {
        return new KeyspaceStorage(other, compression, filterBits, tuning, linearizable);
    }
}
