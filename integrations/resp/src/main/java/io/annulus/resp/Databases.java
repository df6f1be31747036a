package io.annulus.resp;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.spi.health.Quorums;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the keyspaces, which may be created and dropped while the server runs. Owned by the listener's thread. */
final class Databases {
    private record Opened(Keyspace served, Store store, Census census) {}

    private final Annulus annulus;
    private final Map<String, Opened> opened = new HashMap<>();

    Databases(Annulus annulus) {
        this.annulus = annulus;
    }

    Store open(String name) {
        return find(name).map(Opened::store).orElseThrow(() -> Refusal.tryAgain(missing(name)));
    }

    Optional<Census> census(String name) {
        return find(name).map(Opened::census);
    }

    private Optional<Opened> find(String name) {
        return annulus.keyspace(name)
                .flatMap(served -> Optional.ofNullable(opened.get(name))
                        .filter(known -> known.served() == served)
                        .or(() -> reopen(name, served)));
    }

    private Optional<Opened> reopen(String name, Keyspace served) {
        Optional<Opened> next = annulus.keyspace(name, "resp")
                .map(Store::new)
                .map(store -> new Opened(served, store, new Census(store)));
        next.ifPresent(known -> opened.put(name, known));
        return next;
    }

    /** Whether this node sees too few owners of most keys; empty if it does not serve the keyspace. */
    Optional<Boolean> isCutOff(String name) {
        return annulus.keyspace(name).map(served -> Quorums.missing(annulus, served.settings()) > 0.5);
    }

    /** What a call may load for one key. Consensus fetches the value from a majority, also for a write. */
    long mostBytesOfKey(String name) {
        return annulus.keyspace(name)
                .map(Keyspace::settings)
                .map(settings ->
                        (long) settings.maxValueBytes() * (settings.linearizable() ? settings.copies() / 2 + 1 : 1))
                .orElse(0L);
    }

    static String missing(String name) {
        return "This node does not serve keyspace '" + name
                + "', which annulus.resp lists in databases. If it does not exist, run kv:keyspace-create " + name
                + " mode=linearizable.";
    }
}
