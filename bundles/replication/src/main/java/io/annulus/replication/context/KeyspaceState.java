package io.annulus.replication.context;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.Table;
import io.annulus.replication.load.TailTimes;
import io.annulus.spi.ring.Generation;
import java.util.Objects;

/**
 * A keyspace on this node.
 *
 * @param settings what holds for it
 * @param rules its further settings
 * @param table its records
 * @param readTimes how long reads of it take
 * @param firstOwners how many of each key's owners an operation uses, 0 for all
 */
public record KeyspaceState(
        KeyspaceSettings settings,
        KeyspaceRules rules,
        Table table,
        TailTimes readTimes,
        int firstOwners,
        WireName wire) {
    static final char OWNERS_SEPARATOR = '/';

    public KeyspaceState {
        Objects.requireNonNull(settings, "settings");
        Objects.requireNonNull(table, "table");
        Objects.requireNonNull(readTimes, "readTimes");
    }

    public KeyspaceState(KeyspaceSettings settings, KeyspaceRules rules, Table table, TailTimes readTimes) {
        this(settings, rules, table, readTimes, 0, new WireName(settings.name(), Generation.FIRST));
    }

    /** The same keyspace for operations that use only so many owners. */
    public KeyspaceState withFirstOwners(int number) {
        return number == firstOwners ? this : new KeyspaceState(settings, rules, table, readTimes, number, wire);
    }

    KeyspaceState with(WireName other) {
        return new KeyspaceState(settings, rules, table, readTimes, firstOwners, other);
    }

    /** The name in messages and hints. */
    public String wireName() {
        return wire.text();
    }

    /** The name in a forwarded write, which tells the coordinator how many owners to use. */
    public String forwardedName() {
        return firstOwners == 0 ? wireName() : wireName() + OWNERS_SEPARATOR + firstOwners;
    }

    public String name() {
        return settings.name();
    }

    /** Whether an acknowledgement outlives a power cut. Where it does not, no two quorums can be relied upon to meet. */
    public boolean isSynced() {
        return settings.durability() == Durability.SYNCED;
    }
}
