package io.annulus.support.config.keys;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.KeyspaceStorage;
import io.annulus.api.ReadOptions;
import io.annulus.api.storage.Compression;
import io.annulus.api.storage.Durability;
import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import io.annulus.support.config.Values;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The keys of {@code annulus.keyspace-NAME.cfg}. */
public final class KeyspaceKeys {

    public static final Schema FILE = Schema.factory(
            "annulus.keyspace",
            "annulus-replication",
            "One keyspace. The first file defines mode, merge, copies, reads, writes, feed, maxVersionsBehind and maxTtlMillis for the cluster; a change of"
                    + " those applies once the members' files agree. Every node serves the keyspace, also without a file. The other settings"
                    + " apply at once to this node, and to nodes without a file once the files agree.");

    public static final Setting<Optional<String>> NAME = FILE.declare(
            "name",
            Types.optional(Types.matching(
                    "[A-Za-z][A-Za-z0-9_-]{0,62}", "1 to 63 letters, digits, '-' or '_', starting with a letter")),
            "",
            "Name of the keyspace. If empty, the NAME in annulus.keyspace-NAME.cfg.");

    public static final Setting<String> MODE = FILE.declare(
            "mode",
            Types.choice(
                    new String[] {
                        KeyspaceMode.CAUSAL.text(),
                        KeyspaceMode.LAST_WRITE_WINS.text(),
                        KeyspaceMode.LINEARIZABLE.text()
                    },
                    text -> text),
            "causal",
            "How concurrent writes to a key are resolved. causal returns the latest put and keeps the values that it did not see; last-write-wins "
                    + "keeps only the one with the later timestamp; linearizable orders all operations by consensus "
                    + "and offers compare-and-set. It cannot change once the keyspace has data.");

    public static final Setting<Optional<String>> MERGE = FILE.declare(
            "merge",
            Types.optional(Types.text(255)),
            "",
            "Name of the MergeFunction with which reads resolve siblings, in a causal keyspace. With one,"
                    + " a put adds its value instead of overwriting.");

    public static final Setting<Integer> COPIES = FILE.declare(
            "copies",
            Types.ints(Unit.COUNT, 1, KeyspaceSettings.MAX_COPIES),
            "3",
            "Replication factor N. A ring with fewer members keeps fewer replicas.");

    public static final Setting<Optional<Integer>> READS = FILE.declare(
            "reads",
            Types.autoOr(Types.ints(Unit.COUNT, 1, KeyspaceSettings.MAX_COPIES)),
            "auto",
            "Default read quorum R, at most N. auto is a majority of N.");

    public static final Setting<Optional<Integer>> WRITES = FILE.declare(
            "writes",
            Types.autoOr(Types.ints(Unit.COUNT, 1, KeyspaceSettings.MAX_COPIES)),
            "auto",
            "Default write quorum W, at most N. auto is a majority of N.");

    public static final Setting<Boolean> SLOPPY = FILE.declare(
            "sloppy",
            Types.BOOLEAN,
            "true",
            "Whether writes use a sloppy quorum by default, in which stand-ins acknowledge for owners "
                    + "that are down.");

    public static final Setting<Integer> TIMEOUT_MILLIS =
            FILE.declare("timeoutMillis", Types.ints(Unit.MILLIS, 1, 600_000), "5000", "Default timeout of a request.");

    public static final Setting<Integer> MAX_VALUE_BYTES = FILE.declare(
            "maxValueBytes",
            Types.ints(Unit.BYTES, 0, KeyspaceSettings.MAX_VALUE_BYTES),
            "1048576",
            "Maximum size of a value.");

    public static final Setting<Integer> MAX_SIBLINGS = FILE.declare(
            "maxSiblings",
            Types.ints(Unit.COUNT, 1, 10_000),
            "64",
            "Maximum number of siblings of a key. Further puts that would add one are refused, but an overwrite never is.");

    public static final Setting<Integer> MAX_VERSIONS_BEHIND = FILE.declare(
            "maxVersionsBehind",
            Types.ints(Unit.COUNT, 0, ReadOptions.MOST_VERSIONS_BEHIND),
            "0",
            "Number of writes of a key that a replica may miss, so that ReadOptions.versionsBehind can read one replica. While an owner is down, "
                    + "a key takes only so many writes. Needs a causal, synced keyspace. 0 sets no bound.");

    public static final Setting<Long> DEFAULT_TTL_MILLIS = FILE.declare(
            "defaultTtlMillis",
            Types.longs(Unit.MILLIS, 0, 100L * 365 * 86_400_000),
            "0",
            "Time to live of a value whose write sets none. It does not apply to CRDTs and leases. 0 means no expiry.");

    public static final Setting<Long> MAX_TTL_MILLIS = FILE.declare(
            "maxTtlMillis",
            Types.longs(Unit.MILLIS, 0, 100L * 365 * 86_400_000),
            "0",
            "Greatest time to live of a value. A write without a TTL gets it, and one with a longer TTL is refused. Expired and deleted keys then "
                    + "go soon after this time, instead of after tombstone.hours. Needs mode last-write-wins or linearizable, and can only rise once the keyspace "
                    + "has data. 0 sets no limit.");

    public static final Setting<Boolean> FEED = FILE.declare(
            "feed",
            Types.BOOLEAN,
            "false",
            "Whether owners log the key of each write, so that consumers can follow the keyspace's change feed.");

    public static final Setting<Durability> DURABILITY = FILE.declare(
            "durability",
            Types.choice(Durability.values(), KeyspaceKeys::lowerCase),
            "synced",
            "When a replica acknowledges a write. synced: after the commit log is synced to disk. "
                    + "written: once the write survives a crash of the process. memory: once it is in memory. With "
                    + "written and memory, the log is synced within about a second.");

    public static final Setting<Compression> COMPRESSION = FILE.declare(
            "compression",
            Types.choice(Compression.values(), KeyspaceKeys::lowerCase),
            "lz4",
            "Compression of SSTables. zstd gives smaller files than lz4 and takes more CPU. Existing "
                    + "files change when they are compacted.");

    public static final Setting<Integer> FILTER_BITS = FILE.declare(
            "filterBits",
            Types.ints(Unit.COUNT, 1, KeyspaceStorage.MOST_FILTER_BITS),
            "10",
            "Bloom filter bits per key. More bits take more memory and let fewer reads of missing keys "
                    + "reach the disk.");

    public static final Setting<Integer> TUNING = FILE.declare(
            "tuning",
            Types.ints(Unit.COUNT, KeyspaceStorage.LEAST_TUNING, KeyspaceStorage.GREATEST_TUNING),
            "-2",
            "Compaction trade-off. Higher values make reads faster and compaction write more; lower "
                    + "values do the opposite.");

    static {
        FILE.require(KeyspaceKeys::checkTogether);
    }

    private KeyspaceKeys() {}

    /** R or W as a number. */
    public static int quorum(Optional<Integer> configured, int copies) {
        return configured.orElse(copies / 2 + 1);
    }

    private static void checkTogether(Values values) {
        int copies = values.get(COPIES);
        for (Setting<Optional<Integer>> setting : List.of(READS, WRITES)) {
            if (quorum(values.get(setting), copies) > copies) {
                throw values.invalid(setting, "is more than copies. Allowed: auto, or 1 to " + copies + ".");
            }
        }
        if (values.get(MAX_VERSIONS_BEHIND) > 0
                && (!values.get(MODE).equals(KeyspaceMode.CAUSAL.text())
                        || values.get(DURABILITY) != Durability.SYNCED
                        || 2 * quorum(values.get(WRITES), copies) <= copies)) {
            throw values.invalid(
                    MAX_VERSIONS_BEHIND,
                    "needs mode = causal, durability = synced and a majority as writes. Allowed otherwise: 0.");
        }
        long maxTtlMillis = values.get(MAX_TTL_MILLIS);
        if (maxTtlMillis > 0 && values.get(MODE).equals(KeyspaceMode.CAUSAL.text())) {
            throw values.invalid(
                    MAX_TTL_MILLIS, "needs mode = last-write-wins or linearizable. Allowed with causal: 0.");
        }
        if (maxTtlMillis > 0 && values.get(DEFAULT_TTL_MILLIS) > maxTtlMillis) {
            throw values.invalid(DEFAULT_TTL_MILLIS, "is more than maxTtlMillis. Allowed: 0 to " + maxTtlMillis + ".");
        }
        if (values.get(MERGE).isPresent() && !values.get(MODE).equals(KeyspaceMode.CAUSAL.text())) {
            throw values.invalid(MERGE, "needs mode = causal. Allowed with " + values.get(MODE) + ": empty.");
        }
        if (values.get(MODE).equals(KeyspaceMode.LINEARIZABLE.text()) && values.get(DURABILITY) != Durability.SYNCED) {
            throw values.invalid(
                    DURABILITY, "would let a power failure undo a vote. Allowed with mode = linearizable: synced.");
        }
    }

    private static String lowerCase(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }
}
