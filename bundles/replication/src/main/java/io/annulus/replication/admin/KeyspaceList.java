package io.annulus.replication.admin;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The open keyspaces of a node. Changed on the event loop, and read by any thread. */
final class KeyspaceList {

    /** @param isDefined false while it waits for a definition */
    private record Entry(Keyspace keyspace, KeyspaceSettings settings, String source, boolean isDefined) {}

    private record Served(long changes, AgreedValues agreed, List<KeyspaceSettings> settings) {}

    private final Supplier<AgreedValues> agreed;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /** Raised by the event loop after each change. */
    private volatile long changes;

    /** Replaced by any reader that finds it outdated. */
    private volatile Served served = new Served(-1, AgreedValues.NONE, List.of());

    KeyspaceList(Supplier<AgreedValues> agreed) {
        this.agreed = agreed;
    }

    void add(Keyspace keyspace, String source, boolean isDefined) {
        Entry entry = new Entry(keyspace, keyspace.settings(), source, isDefined);
        if (!entry.equals(entries.put(entry.settings().name(), entry))) {
            changes++;
        }
    }

    void remove(String name) {
        entries.remove(name);
        changes++;
    }

    Optional<Keyspace> find(String name) {
        return Optional.ofNullable(entries.get(name)).map(Entry::keyspace);
    }

    private boolean isDefined(String name) {
        return Optional.ofNullable(entries.get(name)).filter(Entry::isDefined).isPresent();
    }

    boolean isServed(String name) {
        return isDefined(name) && !Generation.of(agreed.get(), name).isDropped();
    }

    /** In order of name. It is the same list until something changes, because background work asks for it at every step. */
    List<KeyspaceSettings> served() {
        Served known = served;
        long now = changes;
        AgreedValues values = agreed.get();
        if (known.changes() != now || known.agreed() != values) {
            known = new Served(
                    now,
                    values,
                    entries.values().stream()
                            .map(Entry::settings)
                            .filter(settings -> isServed(settings.name()))
                            .sorted(Comparator.comparing(KeyspaceSettings::name))
                            .toList());
            served = known;
        }
        return known.settings();
    }

    SortedSet<String> names() {
        return new TreeSet<>(entries.keySet());
    }

    Map<String, String> sources() {
        Map<String, String> sources = new TreeMap<>();
        entries.forEach((name, entry) -> sources.put(name, entry.source()));
        return Collections.unmodifiableMap(sources);
    }
}
