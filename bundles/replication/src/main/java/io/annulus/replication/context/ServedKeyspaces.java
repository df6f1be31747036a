package io.annulus.replication.context;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The keyspaces that this node serves. Owned by the event loop. */
public final class ServedKeyspaces {

    private final Map<String, KeyspaceState> byName = new TreeMap<>();

    ServedKeyspaces() {}

    /** Adds a keyspace, or replaces the one of the same name. */
    public void add(KeyspaceState keyspace) {
        byName.put(keyspace.name(), keyspace);
    }

    public void remove(String name) {
        byName.remove(name);
    }

    public Optional<KeyspaceState> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** A live view, ordered by name. */
    public Collection<KeyspaceState> all() {
        return byName.values();
    }

    /** The keyspace of a {@linkplain KeyspaceState#forwardedName forwarded name}; empty also if the number of owners is malformed. */
    public Optional<KeyspaceState> findForwarded(String name) {
        int separator = name.indexOf(KeyspaceState.OWNERS_SEPARATOR);
        if (separator < 0) {
            return find(name);
        }
        String owners = name.substring(separator + 1);
        return find(name.substring(0, separator))
                .filter(any -> owners.matches("[1-9][0-9]?"))
                .map(keyspace -> keyspace.withFirstOwners(Integer.parseInt(owners)));
    }
}
