package io.annulus.maps;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.map.Siblings;
import io.annulus.spi.map.MapHost.Served;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Finds the keyspace of a map, or creates it. A keyspace without types, as after an import, becomes the map if its first entries can be read. Any thread. */
record MapOpening(MapKeyspace keyspace, MapTypes<?, ?> types) {

    private static final int PATIENCE_MILLIS = 30_000;
    private static final int DEFAULT_COPIES = 3;

    /** Completes once this node serves the map. */
    CompletionStage<Served> start() {
        return new Retries(keyspace.host(), PATIENCE_MILLIS).run(this::attempt);
    }

    private CompletionStage<Served> attempt() {
        Optional<Served> found = keyspace.host().find(keyspace.name()).map(this::checked);
        if (found.flatMap(Served::types).isPresent()) {
            return completedFuture(found.get());
        }
        return found.map(this::adopt)
                .orElseGet(this::create)
                .exceptionallyCompose(failure -> failedFuture(explained(Retries.causeOf(failure))))
                .thenApply(none -> Optional.of(checked(keyspace.served()))
                        .filter(served -> served.types().isPresent())
                        .orElseThrow(keyspace::notServed));
    }

    private Served checked(Served served) {
        int actual = keyspace.checked(served).keyspace().settings().copies();
        int wanted = types.options().copies().orElse(actual);
        if (wanted != actual && !served.hasAlteredCopies()) {
            throw new IllegalArgumentException("Map '" + keyspace.name() + "' has " + actual + " copies, not " + wanted
                    + ". Change that with kv:keyspace-alter first, or ask for " + actual + ".");
        }
        return served;
    }

    private CompletionStage<Void> create() {
        KeyspaceSettings settings = settings();
        return keyspace.host()
                .create(
                        settings.name(),
                        Map.of(
                                "mode", settings.mode().text(),
                                "copies", Integer.toString(settings.copies()),
                                "feed", "true"),
                        keyspace.types());
    }

    private KeyspaceSettings settings() {
        try {
            return KeyspaceSettings.of(
                    keyspace.name(), keyspace.mode(), types.options().copies().orElse(DEFAULT_COPIES));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("A map is a keyspace of the same name. " + e.getMessage(), e);
        }
    }

    private CompletionStage<Void> adopt(Served served) {
        return readFirstEntries(served, Cursor.start())
                .thenCompose(none -> keyspace.host().adopt(keyspace.name(), keyspace.types()));
    }

    private CompletionStage<Void> readFirstEntries(Served served, Cursor cursor) {
        return ByteMap.typed(served, Siblings.newest()).async().iterate(cursor).thenCompose(page -> {
            for (Map.Entry<byte[], byte[]> entry : page.items()) {
                types.decodeKey(entry.getKey());
                types.decodeValueOf(entry);
            }
            return page.next()
                    .filter(any -> page.items().isEmpty())
                    .map(next -> readFirstEntries(served, next))
                    .orElseGet(() -> completedFuture(null));
        });
    }

    /** A vote that has failed may succeed later. */
    private Throwable explained(Throwable cause) {
        return cause instanceof IllegalStateException || cause instanceof UnavailableException
                ? new UnavailableException(
                        "Map '" + keyspace.name() + "' could not be created. Cause: " + cause.getMessage(),
                        Receipt.none(0))
                : cause;
    }
}
