package io.annulus.benchmarks.cluster;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Makes every write a compare-and-set on the version that this client saw last. A refused one counts as a failure. Any thread. */
public final class ConditionalStore implements Store {
    /** @param version of the key afterwards */
    public record Outcome(boolean applied, long version) {}

    /** The conditional write of a store. */
    public interface CompareAndSet {
        /** @param version 0 for a key that must be absent */
        CompletionStage<Outcome> start(byte[] key, long version, byte[] value);
    }

    private final CompareAndSet write;
    private final Map<ByteBuffer, Long> versions = new ConcurrentHashMap<>();

    public ConditionalStore(CompareAndSet write) {
        this.write = write;
    }

    @Override
    public void put(byte[] key, byte[] value, Callback callback) {
        ByteBuffer name = ByteBuffer.wrap(key);
        write.start(key, versions.getOrDefault(name, 0L), value).whenComplete((outcome, failure) -> {
            if (failure != null) {
                callback.onDone(null, failure);
                return;
            }
            versions.put(name, outcome.version());
            callback.onDone(null, outcome.applied() ? null : new IllegalStateException("The key had another version."));
        });
    }

    @Override
    public void get(byte[] key, Callback callback) {
        throw new UnsupportedOperationException("This store is measured only with writes.");
    }
}
