package io.annulus.camel;

import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.map.Codecs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The keys of one repository, which are {@code KIND/NAME/KEY} in UTF-8. Calls block for the keyspace's timeout at most. Thread-safe. */
final class Entries {
    private final Keyspace keyspace;
    private final byte[] prefix;

    Entries(Keyspace keyspace, String kind, String name) {
        if (!keyspace.settings().linearizable()) {
            throw new IllegalArgumentException("Keyspace '"
                    + keyspace.settings().name() + "' has mode "
                    + keyspace.settings().modeText() + ". Repository '" + name + "' needs mode = linearizable.");
        }
        if (!name.matches("[\\w.-]{1,100}")) {
            throw new IllegalArgumentException(
                    "The repository name '" + name + "' is invalid. Use 1 to 100 letters, digits, '.', '_' or '-'.");
        }
        this.keyspace = keyspace;
        this.prefix = Codecs.STRING.encode(kind + "/" + name + "/");
    }

    ReadResult get(String key) {
        return await(keyspace.get(stored(key)));
    }

    ConditionalResult replace(String key, Expected expected, Optional<byte[]> value, long ttlMillis) {
        return await(keyspace.compareAndSet(
                stored(key), expected, value, WriteOptions.defaults().withTtlMillis(ttlMillis)));
    }

    /** Reads the keys of the whole keyspace, with one timeout for each page. */
    void forEachKey(Consumer<String> action) {
        Optional<Cursor> next = Optional.of(Cursor.start().keysOnly());
        while (next.isPresent()) {
            Chunk<Item> page = await(keyspace.iterate(next.get(), ReadOptions.defaults()));
            page.items().stream()
                    .map(Item::key)
                    .filter(key -> Arrays.equals(Arrays.copyOf(key, prefix.length), prefix))
                    .map(key -> Codecs.STRING.decode(Arrays.copyOfRange(key, prefix.length, key.length)))
                    .forEach(action);
            next = page.next();
        }
    }

    private byte[] stored(String key) {
        byte[] bytes = Codecs.STRING.encode(key);
        return ByteBuffer.allocate(prefix.length + bytes.length)
                .put(prefix)
                .put(bytes)
                .array();
    }

    /** An interrupt does not end the wait, because it would leave a write undecided. */
    private static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
