package io.annulus.replication.consensus.lease;

import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.runtime.Completion;
import java.util.Optional;
import java.util.OptionalLong;

/** Consensus on the keys of one keyspace as they are stored, without admission control or callback threads. Event loop only; results come in a later task. */
public interface KeyRegisters {
    /**
     * @param seen the key as the request found it
     * @param applied the version of the request's write, if it was applied
     * @param written the key after that write, if no later one has replaced it
     */
    record Decided(KeyValue seen, OptionalLong applied, Optional<KeyValue> written) {}

    /** The timeout of each request. */
    int timeoutMillis();

    void read(byte[] key, Completion<Decided> done);

    /** Writes or deletes a key if it has this version, which is 0 for an absent one. */
    void replace(byte[] key, long version, Optional<byte[]> value, Completion<Decided> done);
}
