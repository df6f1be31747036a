package io.annulus.spi.region;

import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.StorageEngine;
import io.annulus.spi.identity.Lineage;

/**
 * Whether a data directory may hold writes that it acknowledged as a member.
 *
 * <p>Value {@code tenure} of the system store: the byte 1 for {@link #OPEN}, and 0 for {@link #CLOSED}. Without it, a directory that was ever admitted
 * is open.
 */
public enum Tenure {
    /** It has never belonged to a member. */
    NONE,
    /** It belongs to a member, even an amnesiac one, or has not been handed over since. */
    OPEN,
    /** The node has left, and the owners have its records. */
    CLOSED;

    private static final String NAME = "tenure";

    public static Tenure of(StorageEngine storage) {
        return storage.system()
                .read(NAME)
                .map(value -> value[0] == 0 ? CLOSED : OPEN)
                .orElse(storage.lineage().admittedId() == Lineage.NEVER ? NONE : OPEN);
    }

    /** Event loop only. */
    public static void store(StorageEngine storage, boolean isOpen, Completion<String> done) {
        storage.system().write(NAME, new byte[] {(byte) (isOpen ? 1 : 0)}, done);
    }
}
