package io.annulus.api;

import io.annulus.api.version.Dot;
import java.util.Objects;
import java.util.Optional;

/**
 * A write that lost to a later timestamp.
 *
 * @param keyspace the keyspace's name
 * @param key the key; do not modify it
 * @param value the value, or empty for a delete; do not modify it
 * @param dot the version id, as in {@link WriteResult#dot()}
 */
public record DiscardedWrite(String keyspace, byte[] key, Optional<byte[]> value, Dot dot) {

    public DiscardedWrite {
        Objects.requireNonNull(keyspace, "keyspace");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(dot, "dot");
    }
}
