package io.annulus.replication.node.context;

import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.WireName;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The keyspaces that this node serves. One that is configured is not served while it is dropped or held, or while the node removes the data of an earlier
 * generation. Owned by the event loop.
 */
public final class ServedKeyspaces {
    private final Map<String, KeyspaceState> configured = new TreeMap<>();
    private final Map<String, KeyspaceState> byName = new TreeMap<>();
    private final Map<String, KeyspaceState> byWireName = new HashMap<>();

    /** Only for keyspaces that were opened or truncated; empty while one is not to be served. */
    private final Map<String, Optional<ServedGeneration>> names = new HashMap<>();

    /** Why each keyspace is held. */
    private final Map<String, String> held = new HashMap<>();

    private final Set<String> replicaOnly = new HashSet<>();

    ServedKeyspaces() {}

    /** Adds a keyspace, or replaces its settings. */
    public void add(KeyspaceState keyspace) {
        configured.put(keyspace.name(), keyspace);
        names.putIfAbsent(keyspace.name(), Optional.of(keyspace.generation()));
        index(keyspace.name());
    }

    public void remove(String name) {
        configured.remove(name);
        held.remove(name);
        replicaOnly.remove(name);
        index(name);
    }

    /**
     * Stops serving a keyspace until {@link #release}. Operations that have begun store nothing more on this node, and new ones wait.
     *
     * @param why a sentence for operators
     */
    public void hold(String name, String why) {
        if (held.put(name, why) == null) {
            names.computeIfPresent(name, (any, generation) -> generation.map(ServedGeneration::renewed));
            index(name);
        }
    }

    public void release(String name) {
        if (held.remove(name) != null) {
            index(name);
        }
    }

    public void setReplicaOnly(String name, boolean isSo) {
        if (isSo) {
            replicaOnly.add(name);
        } else {
            replicaOnly.remove(name);
        }
    }

    /** Whether this node takes no client's write to a keyspace, because it does not know the default TTL and limits that were declared. */
    public boolean isReplicaOnly(String name) {
        return replicaOnly.contains(name);
    }

    public Optional<String> heldBecause(String name) {
        return Optional.ofNullable(held.get(name));
    }

    /** Ends the generation of a keyspace, and stops serving it. */
    public void suspend(String name) {
        names.getOrDefault(name, Optional.empty()).ifPresent(ServedGeneration::end);
        names.put(name, Optional.empty());
        index(name);
    }

    /** Serves a suspended keyspace again, as soon as it is configured. */
    public void resume(String name, Generation generation) {
        names.put(name, Optional.of(new ServedGeneration(name, generation)));
        index(name);
    }

    public Optional<KeyspaceState> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** A keyspace that is configured, whether it is served or not. Not for operations. */
    public Optional<KeyspaceState> configured(String name) {
        return Optional.ofNullable(configured.get(name));
    }

    /** The keyspace that a message or a hint names; empty also if that is of another generation. */
    public Optional<KeyspaceState> findOnWire(String wireName) {
        return Optional.ofNullable(byWireName.get(wireName));
    }

    /** In order of name. */
    public Collection<KeyspaceState> all() {
        return byName.values();
    }

    /** The keyspace of a {@linkplain KeyspaceState#forwardedName forwarded name}; empty also if the number of owners is malformed. */
    public Optional<KeyspaceState> findForwarded(String name) {
        Optional<KeyspaceState> whole = findOnWire(name);
        return whole.isPresent()
                ? whole
                : WireName.parse(name)
                        .flatMap(parsed -> find(parsed.keyspace())
                                .filter(keyspace -> keyspace.generation().epoch() == parsed.generation())
                                .map(keyspace -> keyspace.withFirstOwners(parsed.firstOwners())));
    }

    private void index(String name) {
        Optional.ofNullable(byName.remove(name)).ifPresent(old -> byWireName.remove(old.wireName()));
        configured(name)
                .filter(any -> !held.containsKey(name))
                .flatMap(keyspace -> names.get(name).map(keyspace::with))
                .ifPresent(served -> {
                    byName.put(name, served);
                    byWireName.put(served.wireName(), served);
                });
    }
}
