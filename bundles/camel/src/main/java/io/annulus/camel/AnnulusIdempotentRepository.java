package io.annulus.camel;

import io.annulus.api.AnnulusException;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.api.map.Codecs;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.service.ServiceSupport;

/**
 * The message ids that have passed an idempotent consumer on any node. Of all calls of {@link #add} for an id, at most one returns true until
 * the id expires or is removed. Without a majority, calls throw an {@link io.annulus.api.AnnulusException}. Thread-safe.
 */
public final class AnnulusIdempotentRepository extends ServiceSupport implements IdempotentRepository {
    private static final int MOST_UNDECIDED = 10_000;
    private static final Duration LONGEST_EXPIRY = Duration.ofDays(36_500);

    private final Entries entries;
    private final long ttlMillis;

    /**
     * The random values that failed calls may have stored, the oldest first. A redelivery takes its value out of here and recognizes it in the
     * key, so the message does not count as a duplicate of itself. Guarded by itself.
     */
    private final Map<String, byte[]> undecided = new LinkedHashMap<>();

    /**
     * @param name shared by the repositories that share their ids; 1 to 100 letters, digits, '.', '_' or '-'
     * @param expiry for how long an id is kept after it was added, 1 s to 36,500 days
     * @throws IllegalArgumentException if the keyspace is not linearizable, or an argument is out of range
     */
    public AnnulusIdempotentRepository(Keyspace keyspace, String name, Duration expiry) {
        if (expiry.toSeconds() < 1 || expiry.compareTo(LONGEST_EXPIRY) > 0) {
            throw new IllegalArgumentException("The expiry " + expiry + " is out of range. Use 1 s to 36,500 days.");
        }
        this.entries = new Entries(keyspace, "idempotent", name);
        this.ttlMillis = expiry.toMillis();
    }

    @Override
    public boolean add(String key) {
        Optional<byte[]> earlier = takeUndecided(key);
        byte[] mark = earlier.orElseGet(() -> Codecs.UUID.encode(UUID.randomUUID()));
        try {
            ConditionalResult result = entries.replace(key, Expected.absent(), Optional.of(mark), ttlMillis);
            // An own mark is written again, so that the expiry counts from now. It may also expire in between.
            while (!result.applied() && Arrays.equals(mark, result.current().orElse(mark))) {
                Expected found = result.current().map(Expected::value).orElse(Expected.absent());
                result = entries.replace(key, found, Optional.of(mark), ttlMillis);
            }
            return result.applied();
        } catch (AnnulusException e) {
            if (earlier.isPresent() || e.effect() == AnnulusException.Effect.UNKNOWN) {
                keepUndecided(key, mark);
            }
            throw e;
        }
    }

    @Override
    public boolean contains(String key) {
        return entries.get(key).value().isPresent();
    }

    @Override
    public boolean remove(String key) {
        ReadResult seen = entries.get(key);
        return seen.value().isPresent()
                && entries.replace(key, Expected.unchanged(seen), Optional.empty(), 0)
                        .applied();
    }

    /** Does nothing, because {@link #add} has synced the id. */
    @Override
    public boolean confirm(String key) {
        return true;
    }

    /** Removes the ids for all nodes, one by one. */
    @Override
    public void clear() {
        entries.forEachKey(this::remove);
    }

    private Optional<byte[]> takeUndecided(String key) {
        synchronized (undecided) {
            return Optional.ofNullable(undecided.remove(key));
        }
    }

    private void keepUndecided(String key, byte[] mark) {
        synchronized (undecided) {
            undecided.putIfAbsent(key, mark);
            if (undecided.size() > MOST_UNDECIDED) {
                undecided.remove(undecided.keySet().iterator().next());
            }
        }
    }
}
