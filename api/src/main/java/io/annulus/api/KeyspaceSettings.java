package io.annulus.api;

import io.annulus.api.storage.Durability;
import io.annulus.api.storage.TableOptions;
import io.annulus.api.storage.TableSpec;
import io.annulus.api.version.Versioning;
import java.util.Objects;

/**
 * What holds for a keyspace; every node of the cluster is given the same.
 *
 * @param name 1 to 63 letters, digits, '-' or '_', beginning with a letter
 * @param mode how concurrent writes are treated; only {@link #kind} tells a linearizable keyspace apart
 * @param copies N, 1 to 16
 * @param reads R of a read that names none, 1 to N
 * @param writes W of a write that names none, 1 to N
 * @param sloppy whether stand-ins may acknowledge a write that does not say
 * @param timeoutMillis deadline of an operation that names none, 1 to 600000
 * @param maxValueBytes largest value, 0 to 4 MiB
 * @param maxSiblings most live values of one key; a put beyond it is refused. -1 in a linearizable keyspace
 * @param storage how replicas keep the records
 */
public record KeyspaceSettings(
        String name,
        KeyspaceMode mode,
        int copies,
        int reads,
        int writes,
        boolean sloppy,
        int timeoutMillis,
        int maxValueBytes,
        int maxSiblings,
        KeyspaceStorage storage) {

    /** The {@code mode} of a linearizable keyspace, as configurations write it. */
    public static final String LINEARIZABLE = "linearizable";

    /**
     * The {@code maxSiblings} of a linearizable keyspace.
     *
     * @deprecated This is the store's encoding. Use {@link #kind}, {@link #withKind} or {@link #ofLinearizable}.
     */
    @Deprecated
    public static final int BY_CONSENSUS = -1;

    /** Largest key in bytes; the smallest is 1. */
    public static final int MAX_KEY_BYTES = 1024;

    /** Largest value in bytes where nothing else is set. */
    public static final int DEFAULT_MAX_VALUE_BYTES = 1 << 20;

    /**
     * Largest value that a keyspace may allow, in bytes: when each of three owners takes one at once, their join still fits
     * into one message and one entry of the log.
     */
    public static final int MAX_VALUE_BYTES = 4 << 20;

    /** Greatest N. */
    public static final int MAX_COPIES = 16;

    private static final int DEFAULT_MAX_SIBLINGS = 64;

    public KeyspaceSettings {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(mode, "mode");
        Objects.requireNonNull(storage, "storage");
        if (!name.matches("[A-Za-z][A-Za-z0-9_-]{0,62}")) {
            throw new IllegalArgumentException("Keyspace name '" + name
                    + "' is invalid. Use 1 to 63 letters, digits, '-' or '_', beginning with a letter.");
        }
        check(name, "copies", copies, 1, MAX_COPIES);
        check(name, "reads", reads, 1, copies);
        check(name, "writes", writes, 1, copies);
        check(name, "timeoutMillis", timeoutMillis, 1, 600_000);
        check(name, "maxValueBytes", maxValueBytes, 0, MAX_VALUE_BYTES);
        if (maxSiblings != BY_CONSENSUS || mode != KeyspaceMode.LAST_WRITE_WINS) {
            check(name, "maxSiblings", maxSiblings, 1, 10_000);
        } else if (storage.durability() != Durability.SYNCED) {
            throw new IllegalArgumentException("Keyspace '" + name + "' is linearizable, so it cannot have durability "
                    + storage.durability() + ". Use durability synced.");
        }
        check(name, "filterBits", storage.filterBits(), 1, TableOptions.MOST_FILTER_BITS);
        check(name, "tuning", storage.tuning(), TableOptions.LEAST_TUNING, TableOptions.GREATEST_TUNING);
    }

    /** A linearizable keyspace of the given N, with the default limits. */
    public static KeyspaceSettings ofLinearizable(String name, int copies) {
        return of(name, KeyspaceMode.CAUSAL, copies).withKind(KeyspaceKind.LINEARIZABLE);
    }

    /** How the keyspace orders writes. Prefer it to {@link #mode}, which reports a linearizable keyspace as last-write-wins. */
    public KeyspaceKind kind() {
        if (linearizable()) {
            return KeyspaceKind.LINEARIZABLE;
        }
        return mode == KeyspaceMode.CAUSAL ? KeyspaceKind.CAUSAL : KeyspaceKind.LAST_WRITE_WINS;
    }

    /**
     * These settings with another kind. Settings that stop being linearizable get the default {@code maxSiblings}.
     *
     * @throws IllegalArgumentException if the kind is linearizable and the durability is not synced
     */
    public KeyspaceSettings withKind(KeyspaceKind kind) {
        int siblings =
                switch (kind) {
                    case CAUSAL, LAST_WRITE_WINS -> linearizable() ? DEFAULT_MAX_SIBLINGS : maxSiblings;
                    case LINEARIZABLE -> BY_CONSENSUS;
                };
        KeyspaceMode other = kind == KeyspaceKind.CAUSAL ? KeyspaceMode.CAUSAL : KeyspaceMode.LAST_WRITE_WINS;
        return new KeyspaceSettings(
                name, other, copies, reads, writes, sloppy, timeoutMillis, maxValueBytes, siblings, storage);
    }

    /**
     * Whether every operation is decided by consensus among the key's owners. Such a keyspace has one value for a key, so its mode is
     * {@link KeyspaceMode#LAST_WRITE_WINS}, although no clock orders its writes.
     */
    public boolean linearizable() {
        return maxSiblings == BY_CONSENSUS;
    }

    /** The {@code mode} as configurations write it. */
    public String modeText() {
        return kind().text();
    }

    /** A keyspace of the given mode and N, with a majority for R and W and the default limits, synced. */
    public static KeyspaceSettings of(String name, KeyspaceMode mode, int copies) {
        int majority = copies / 2 + 1;
        return new KeyspaceSettings(
                name,
                mode,
                copies,
                majority,
                majority,
                true,
                5_000,
                DEFAULT_MAX_VALUE_BYTES,
                DEFAULT_MAX_SIBLINGS,
                KeyspaceStorage.DEFAULT);
    }

    /** These, with another durability. */
    public KeyspaceSettings with(Durability other) {
        return with(storage.with(other));
    }

    /** These, kept otherwise. */
    public KeyspaceSettings with(KeyspaceStorage other) {
        return new KeyspaceSettings(
                name, mode, copies, reads, writes, sloppy, timeoutMillis, maxValueBytes, maxSiblings, other);
    }

    /** Whether others differ in nothing but compression, filters and tuning, which concern the storage engine alone. */
    public boolean servesAs(KeyspaceSettings other) {
        return durability() == other.durability() && with(other.storage).equals(other);
    }

    /** What must have become of a write on a replica before that acknowledges it; receipts name it. */
    public Durability durability() {
        return storage.durability();
    }

    /**
     * The table that holds its records: all who open it on one node name the same, and get the same. Expired values leave the disk as
     * sorted tables are merged; what was seen of them stays.
     */
    public TableSpec table(Versioning versioning) {
        TableOptions options = new TableOptions(
                storage.durability(),
                storage.compression(),
                storage.filterBits(),
                storage.tuning(),
                new UntilExpiry(versioning));
        return new TableSpec(name, versioning, options);
    }

    private static void check(String name, String what, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException("Keyspace '" + name + "': " + what + " = " + value + " is out of range ("
                    + least + " to " + most + "). Correct it in annulus.keyspace-" + name + ".cfg.");
        }
    }
}
