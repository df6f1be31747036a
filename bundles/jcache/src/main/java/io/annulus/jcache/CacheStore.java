package io.annulus.jcache;

import io.annulus.api.AnnulusException;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.bulk.KeyResult;
import io.annulus.spi.health.Blocking;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.CacheException;

/**
 * The entries of one cache as bytes. Any thread.
 *
 * <p>A key is the manager's URI unless that is the default, a 0, the cache's name, a 0, and the serialized key. If that is too long, a 0 and its
 * SHA-256 stand for the serialized key. A value is, big endian: u8 format 1, i64 expiry, i32 length and bytes of a serialized key that was too long,
 * and the serialized value.
 */
final class CacheStore {
    /** The expiry of an entry that does not expire. */
    static final long NEVER = Long.MAX_VALUE;

    /**
     * @param key serialized
     * @param version what a write must expect; 0 if there is no entry
     */
    record Stored(byte[] key, Optional<byte[]> value, long expiryMillis, long version) {
        boolean isLive() {
            return value.isPresent() && expiryMillis > System.currentTimeMillis();
        }
    }

    private static final byte FORMAT = 1;
    private static final int HEADER_BYTES = 1 + Long.BYTES + Integer.BYTES;
    private static final int MOST_PREFIX_BYTES = 900;
    private static final int BATCH_KEYS = 1_024;

    /** An expired entry stays for this long, so that an access can report its expiry to listeners. */
    private static final long GRACE_MILLIS = 60_000;

    private static final long MOST_TTL_MILLIS = TimeUnit.DAYS.toMillis(100L * 365);

    private final Keyspace keyspace;
    private final byte[] prefix;

    CacheStore(Keyspace keyspace, String scope, String name) {
        this.keyspace = keyspace;
        this.prefix = (scope + '\0' + name + '\0').getBytes(StandardCharsets.UTF_8);
        if (prefix.length > MOST_PREFIX_BYTES || name.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "Cache name '" + name + "' is invalid. With the manager's URI it may have " + MOST_PREFIX_BYTES
                            + " bytes, and no NUL character.");
        }
    }

    Stored read(byte[] key) {
        return storedOf(key, call(() -> Blocking.await(keyspace.get(keyOf(key)))));
    }

    /** The entries of keys in their order, read in batches as they are needed. */
    Iterator<Stored> readAll(List<byte[]> keys) {
        return IntStream.iterate(0, from -> from < keys.size(), from -> from + BATCH_KEYS)
                .mapToObj(from -> keys.subList(from, Math.min(keys.size(), from + BATCH_KEYS)))
                .flatMap(some -> readBatch(some).stream())
                .iterator();
    }

    void checkSize(byte[] key, byte[] value) {
        int bytes = HEADER_BYTES + (isTooLong(key) ? key.length : 0) + value.length;
        if (bytes > keyspace.settings().maxValueBytes()) {
            throw new CacheException("The entry has " + bytes + " bytes, but the limit is "
                    + keyspace.settings().maxValueBytes() + ". It was not stored. Raise maxValueBytes of keyspace '"
                    + keyspace.settings().name() + "'.");
        }
    }

    /** Replaces or removes an entry unless it has changed, and returns whether it did. */
    boolean write(Stored before, Optional<byte[]> value, long expiryMillis) {
        byte[] key = keyOf(before.key());
        byte[] longKey = isTooLong(before.key()) ? before.key() : new byte[0];
        Optional<byte[]> bytes = value.map(it -> ByteBuffer.allocate(HEADER_BYTES + longKey.length + it.length)
                .put(FORMAT)
                .putLong(expiryMillis)
                .putInt(longKey.length)
                .put(longKey)
                .put(it)
                .array());
        long ttlMillis =
                Math.min(MOST_TTL_MILLIS, Math.max(0, expiryMillis - System.currentTimeMillis())) + GRACE_MILLIS;
        WriteOptions options =
                WriteOptions.defaults().withTtlMillis(value.isEmpty() || expiryMillis == NEVER ? 0 : ttlMillis);
        return call(() ->
                        Blocking.await(keyspace.compareAndSet(key, Expected.version(before.version()), bytes, options)))
                .applied();
    }

    /** The pages of all entries, including expired ones. It iterates over the whole keyspace. */
    Stream<List<Stored>> pages() {
        return pages(Cursor.start()).map(items -> items.stream()
                .map(item -> storedOf(Arrays.copyOfRange(item.key(), prefix.length, item.key().length), item.result()))
                .toList());
    }

    void clear() {
        pages(Cursor.start().keysOnly())
                .forEach(
                        items -> call(() -> Blocking.await(keyspace.deleteAll(
                                        items.stream().map(Item::key).toList(), WriteOptions.defaults()))
                                .stream()
                                .map(KeyResult::orElseThrow)
                                .toList()));
    }

    private Stream<List<Item>> pages(Cursor start) {
        Function<Cursor, Chunk<Item>> read =
                cursor -> call(() -> Blocking.await(keyspace.iterate(cursor, ReadOptions.quorum())));
        return Stream.iterate(Optional.of(read.apply(start)), Optional::isPresent, page -> page.flatMap(Chunk::next)
                        .map(read))
                .map(page -> page.orElseThrow().items().stream()
                        .filter(item -> Arrays.mismatch(item.key(), prefix) == prefix.length)
                        .toList());
    }

    private List<Stored> readBatch(List<byte[]> keys) {
        return call(() -> {
            List<ByteBuffer> names =
                    keys.stream().map(key -> ByteBuffer.wrap(keyOf(key))).toList();
            Map<ByteBuffer, ReadResult> found = new HashMap<>();
            Blocking.await(keyspace.getAll(
                            names.stream().distinct().map(ByteBuffer::array).toList(), ReadOptions.defaults()))
                    .forEach(each -> found.put(ByteBuffer.wrap(each.key()), each.orElseThrow()));
            return IntStream.range(0, keys.size())
                    .mapToObj(i -> storedOf(keys.get(i), found.get(names.get(i))))
                    .toList();
        });
    }

    private Stored storedOf(byte[] key, ReadResult result) {
        if (result.value().isEmpty()) {
            return new Stored(key, Optional.empty(), NEVER, 0);
        }
        byte[] bytes = result.value().get();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int keyBytes = bytes.length <= HEADER_BYTES || bytes[0] != FORMAT ? -1 : in.getInt(1 + Long.BYTES);
        if (keyBytes < 0 || keyBytes >= bytes.length - HEADER_BYTES) {
            throw new CacheException("Keyspace '" + keyspace.settings().name()
                    + "' has a value under this cache's name that is not a cache entry. Clear the cache.");
        }
        return new Stored(
                keyBytes == 0 ? key : Arrays.copyOfRange(bytes, HEADER_BYTES, HEADER_BYTES + keyBytes),
                Optional.of(Arrays.copyOfRange(bytes, HEADER_BYTES + keyBytes, bytes.length)),
                in.getLong(1),
                Expected.versionOf(result));
    }

    private boolean isTooLong(byte[] key) {
        return prefix.length + key.length > KeyspaceSettings.MAX_KEY_BYTES;
    }

    private byte[] keyOf(byte[] key) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(prefix);
        if (!isTooLong(key)) {
            out.writeBytes(key);
            return out.toByteArray();
        }
        try {
            out.write(0);
            out.writeBytes(MessageDigest.getInstance("SHA-256").digest(key));
            return out.toByteArray();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256.", e);
        }
    }

    private static <T> T call(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (AnnulusException e) {
            throw new CacheException(e.getMessage(), e);
        }
    }
}
