package io.annulus.jcache;

import io.annulus.api.bulk.KeyResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Puts and removes entries that no writer or listener observes, many at a time. Each write is atomic by itself, so it needs no {@link Turn}. An
 * entry that is held or needs more care is left to {@link Entries#apply}. Any thread.
 */
record BlindWrites(CacheStore store, Expiry expiry, Statistics statistics) {

    /** The most that the records of one batch take in memory. */
    private static final int BATCH_BYTES = 128 << 20;

    int batchKeys() {
        return Math.max(1, Math.min(KeyResult.MOST_KEYS, BATCH_BYTES / store.mostBytes()));
    }

    /** Puts without a read, and returns which entries were stored. A record's TTL is chosen beforehand, so one that needs another is declined. */
    <T> List<Boolean> put(List<Map.Entry<Name, T>> values, BiFunction<Name, T, byte[]> encoder) {
        long startNanos = System.nanoTime();
        store.refresh();
        long expiryMillis = expiry.afterCreation();
        if (expiryMillis == 0) {
            return values.stream().map(any -> false).toList();
        }
        try {
            List<Boolean> stored = store.update(values.stream()
                    .map(each -> overwriting(Stored.absent(each.getKey())
                            .with(Optional.of(encoder.apply(each.getKey(), each.getValue())), expiryMillis)))
                    .toList());
            long nanos = (System.nanoTime() - startNanos) / values.size();
            stored.stream().filter(Boolean::booleanValue).forEach(any -> statistics.put(nanos));
            return stored;
        } finally {
            values.forEach(each -> store.invalidateNear(each.getKey()));
        }
    }

    private CacheStore.Update overwriting(Stored created) {
        boolean keepsExpiry = expiry.policy().getExpiryForUpdate() == null;
        return new CacheStore.Update(created.name(), created.bytes(), created.expiryMillis(), before -> {
            boolean inherits = keepsExpiry && before.value().isPresent() && before.expiryMillis() > store.nowMillis();
            return Optional.of(inherits ? created.with(created.value(), before.expiryMillis()) : created)
                    .filter(next -> next.expiryMillis() == created.expiryMillis()
                            || next.expiryMillis() < created.expiryMillis() && created.expiryMillis() != Stored.NEVER);
        });
    }

    /**
     * Returns which entries are gone.
     *
     * @param names all different
     * @param isLive whether a record's removal counts in the statistics
     */
    List<Boolean> remove(List<Name> names, Predicate<Stored> isLive) {
        long startNanos = System.nanoTime();
        try {
            List<Stored> read = store.readAll(names);
            Set<Name> left = store.deleteUnchanged(
                    read.stream().filter(stored -> stored.version() != 0).toList());
            long nanos = (System.nanoTime() - startNanos) / names.size();
            read.stream()
                    .filter(stored -> !left.contains(stored.name()) && isLive.test(stored))
                    .forEach(any -> statistics.removed(nanos));
            return read.stream().map(stored -> !left.contains(stored.name())).toList();
        } finally {
            names.forEach(store::invalidateNear);
        }
    }
}
