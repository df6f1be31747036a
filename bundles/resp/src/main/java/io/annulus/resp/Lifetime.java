package io.annulus.resp;

import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import java.util.Optional;

/**
 * When the value of a command expires.
 *
 * @param ttlMillis 0 for none
 */
record Lifetime(long ttlMillis, Optional<Expiry> expiry) {
    static final Lifetime DEFAULT = ofTtl(0);
    static final Lifetime KEPT = new Lifetime(0, Optional.of(Expiry.keep()));

    static Lifetime ofTtl(long millis) {
        return new Lifetime(millis, Optional.empty());
    }

    Keyspace view(Keyspace keyspace) {
        return expiry.map(keyspace::withExpiry).orElse(keyspace);
    }

    WriteOptions options(Call call) {
        return call.client.write.withTtlMillis(ttlMillis);
    }
}
