package io.annulus.replication.update;

import io.annulus.api.Expiry;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import java.util.Arrays;
import java.util.Optional;

/**
 * The key and options of an update. Only updates with equal requests are combined.
 *
 * @param key the key, which nobody modifies
 * @param read options of the read
 * @param write options of the write, without a context
 * @param expiry that of the caller's view, if any
 */
record UpdateRequest(byte[] key, ReadOptions read, WriteOptions write, Optional<Expiry> expiry) {

    boolean keepsExpiry() {
        return expiry.filter(Expiry.keep()::equals).isPresent();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UpdateRequest that
                && Arrays.equals(key, that.key)
                && read.equals(that.read)
                && write.equals(that.write)
                && expiry.equals(that.expiry);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(key);
    }
}
