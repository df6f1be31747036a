package io.annulus.maps;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.spi.map.MapHost;
import io.annulus.spi.map.MapHost.Served;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * The keyspace of a map. It is looked up for each attempt, because the node may restart, and an operator may drop the map. Any thread.
 *
 * @param types as the ring records them
 */
record MapKeyspace(MapHost host, String name, KeyspaceMode mode, String types) {

    private static final int TIMEOUTS_PER_CALL = 3;
    private static final int DEFAULT_TIMEOUT_MILLIS = 5_000;
    private static final int MOST_MILLIS = 600_000;

    /** Repeats an attempt that was not applied, until the time of a call is over. */
    <T> CompletionStage<T> call(BiFunction<Served, Retries, CompletionStage<T>> attempt) {
        Optional<Served> found = host.find(name);
        int timeoutMillis =
                found.isPresent() ? found.get().keyspace().settings().timeoutMillis() : DEFAULT_TIMEOUT_MILLIS;
        Retries retries = new Retries(host, Math.min(MOST_MILLIS, TIMEOUTS_PER_CALL * timeoutMillis));
        return retries.run(
                () -> attempt.apply(checked(found.orElseThrow(this::notServed)), retries),
                () -> attempt.apply(served(), retries));
    }

    Served served() {
        return checked(host.find(name).orElseThrow(this::notServed));
    }

    UnavailableException notServed() {
        return new UnavailableException(
                "This node does not serve map '" + name
                        + "', because it is starting or stopping, or the map was dropped. The call was not applied. See kv:status and kv:keyspaces.",
                Receipt.none(0));
    }

    /** @throws IllegalArgumentException if the keyspace is another map */
    Served checked(Served served) {
        KeyspaceMode actual = served.keyspace().settings().mode();
        if (actual != mode) {
            throw new IllegalArgumentException(
                    "Map '" + name + "' cannot be " + guaranteeOf(mode) + ", because it exists as "
                            + (served.types().isPresent() ? guaranteeOf(actual) : "a keyspace of mode " + actual.text())
                            + ". Use another name, or delete it with kv:keyspace-drop.");
        }
        if (!served.types().orElse(types).equals(types)) {
            throw new IllegalArgumentException(
                    "Map '" + name + "' has the types " + served.types().orElseThrow() + ", not " + types
                            + ". Use those types, or another name. If a class was only renamed, give its former name to MapOptions.withTypeNames.");
        }
        return served;
    }

    private static String guaranteeOf(KeyspaceMode mode) {
        return mode == KeyspaceMode.LINEARIZABLE ? "consistent" : "available";
    }
}
