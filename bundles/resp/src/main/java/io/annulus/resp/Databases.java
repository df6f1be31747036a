package io.annulus.resp;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Finds the keyspaces, which may be created and dropped while the server runs. Owned by the listener's thread. */
final class Databases {
    private record Opened(Keyspace served, Database database) {}

    private final Annulus annulus;
    private final Map<String, Opened> opened = new HashMap<>();

    Databases(Annulus annulus) {
        this.annulus = annulus;
    }

    Database open(String name) {
        Supplier<Refusal> missing = () -> new Refusal("NOTAPPLIED " + missing(name));
        Keyspace served = annulus.keyspace(name).orElseThrow(missing);
        Opened known = opened.get(name);
        if (known == null || known.served() != served) {
            Store store = new Store(annulus.keyspace(name, "resp").orElseThrow(missing));
            known = new Opened(served, new Database(store, new Edits(store)));
            opened.put(name, known);
        }
        return known.database();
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
