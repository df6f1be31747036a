package io.annulus.rig.space;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** One combination of a kind of data and a way to free its space. */
public record FillCell(Mode mode, boolean hasLargeValues, Way way) {

    /** How the data is written. */
    public enum Mode {
        CAUSAL,
        LAST_WRITE_WINS,
        LINEARIZABLE,
        /** Registers in a causal keyspace. */
        CRDT
    }

    /** How the space returns. */
    public enum Way {
        /** An iteration deletes three keys in four. In a linearizable keyspace it uses conditions, as the clearing of a cache does. */
        DELETE,
        /** All values have a TTL. */
        EXPIRY,
        /** The same in a keyspace with {@code maxTtlMillis}. */
        MAX_TTL,
        /** The keyspace is truncated. */
        TRUNCATE,
        /** The keyspace is dropped. */
        DROP,
        /** Snapshots that hold truncated data are deleted. */
        SNAPSHOT,
        /** A node joins, and the others clean up. */
        JOIN
    }

    /** The cells in whose names the regular expression is found. */
    public static List<FillCell> matching(String regex) {
        List<FillCell> cells = new ArrayList<>();
        for (Mode mode : Mode.values()) {
            for (boolean large : List.of(false, true)) {
                for (Way way : Way.values()) {
                    cells.add(new FillCell(mode, large, way));
                }
            }
        }
        cells.removeIf(cell -> !cell.isPossible());
        cells.removeIf(cell -> !Pattern.compile(regex).matcher(cell.toString()).find());
        if (cells.isEmpty()) {
            throw new IllegalArgumentException(
                    "No cell matches '" + regex + "'. Use a name such as causal-small-delete.");
        }
        return cells;
    }

    /** CRDTs cannot expire, and a causal keyspace has no greatest TTL. */
    private boolean isPossible() {
        return !(mode == Mode.CRDT && expires() || mode == Mode.CAUSAL && way == Way.MAX_TTL);
    }

    boolean expires() {
        return way == Way.EXPIRY || way == Way.MAX_TTL;
    }

    String keyspaceMode() {
        return text((mode == Mode.CRDT ? Mode.CAUSAL : mode).name());
    }

    @Override
    public String toString() {
        return text(mode + (hasLargeValues ? "_large_" : "_small_") + way);
    }

    private static String text(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
