package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import io.annulus.support.config.Values;
import java.nio.file.Path;
import java.util.Optional;

/** The keys of {@code annulus.backup.cfg}. */
public final class BackupKeys {
    private static final long YEAR_SECONDS = 365 * 86_400L;

    public static final Schema FILE = Schema.single(
            "annulus.backup",
            "annulus-repair",
            "Scheduled backups of the whole cluster. One of the nodes that have a path takes each backup, so give them the same values."
                    + " A change stops a backup or restore that runs on this node.");

    public static final Setting<Optional<Path>> PATH = FILE.declare(
            "path",
            Types.optional(Types.PATH),
            "",
            "Absolute path of an existing directory for the backups, shared or local. If empty, this node takes none.");

    public static final Setting<Long> EVERY = FILE.declare(
            "every", Types.longs(Unit.SECONDS, 10, YEAR_SECONDS), "86400", "Time between the starts of two backups.");

    public static final Setting<String> AT = FILE.declare(
            "at",
            Types.matching("([01]\\d|2[0-3]):[0-5]\\d", "a time of day from 00:00 to 23:59"),
            "02:00",
            "Time of day in UTC from which the periods count.");

    public static final Setting<Integer> KEEP = FILE.declare(
            "keep",
            Types.ints(Unit.COUNT, 1, 1_000),
            "7",
            "Number of good backups that stay in the directory. It needs room for one more.");

    public static final Setting<Optional<Long>> MAX_AGE = FILE.declare(
            "max.age",
            Types.autoOr(Types.longs(Unit.SECONDS, 10, 2 * YEAR_SECONDS)),
            Types.AUTO,
            "Time since the start of the last good backup after which the node reports a problem. auto is two periods.");

    public static final Setting<Optional<String>> EXCLUDE = FILE.declare(
            "exclude",
            Types.optional(Types.matching("[A-Za-z][\\w, -]{0,16383}", "keyspace names, separated by commas")),
            "",
            "Keyspaces that are not backed up, such as caches.");

    public static final Setting<Integer> SLICES =
            FILE.declare("slices", Types.ints(Unit.COUNT, 1, 1_024), "16", "Number of files for each keyspace.");

    public static final Setting<Integer> PARALLEL_SLICES = FILE.declare(
            "parallel.slices",
            Types.ints(Unit.COUNT, 1, 64),
            "4",
            "Number of slices that this node exports, verifies or restores at a time.");

    static {
        FILE.require(BackupKeys::checkTogether);
    }

    private BackupKeys() {}

    private static void checkTogether(Values values) {

        if (values.get(MAX_AGE).filter(age -> age <= values.get(EVERY)).isPresent()) {
            throw values.invalid(
                    MAX_AGE,
                    "would pass between two backups. Allowed: auto, or more than "
                            + Unit.SECONDS.format(values.get(EVERY)) + ".");
        }
    }
}
