package io.annulus.storage.merge;

import java.util.Arrays;

/** Copies records out of memtables and blocks. */
@FunctionalInterface
public interface RecordCopier {
    /** Gives every record its own array; any thread. */
    RecordCopier FRESH = (bytes, from, length) -> Arrays.copyOfRange(bytes, from, from + length);

    /** An array with exactly these bytes. */
    byte[] copy(byte[] bytes, int from, int length);

    /** Reuses the arrays of up to 16 recent lengths, for one thread that is done with each record before it copies the next. */
    static RecordCopier reusing() {
        byte[][] recent = new byte[16][0];
        return (bytes, from, length) -> {
            // Large records share one place, so that at most one of them is kept.
            int slot = length > 4 << 10 ? 0 : length % recent.length;
            if (recent[slot].length == length) {
                System.arraycopy(bytes, from, recent[slot], 0, length);
            } else {
                recent[slot] = FRESH.copy(bytes, from, length);
            }
            return recent[slot];
        };
    }
}
