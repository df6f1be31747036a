package io.annulus.ring.witness;

import io.annulus.api.storage.SystemStore;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** What a directory remembers about restores and copies. Each flag is a system value: the byte 1, or else empty. Owned by the event loop. */
final class DirectoryFlags {

    enum Flag {
        /** It was restored with all nodes, and its ring does not record that yet. */
        RESTORE_PENDING("restore-pending"),
        /** The others were restored without it, and it may still hold hints from before. */
        RESTORE_MISSED("restore-missed"),
        /** A restore has discarded its ring. */
        RING_DISCARDED("ring-discarded"),
        /** It may belong to a clone, whose ring names the addresses of the original cluster. */
        ADDRESSES_UNCONFIRMED("addresses-unconfirmed");

        private final String stored;

        Flag(String stored) {
            this.stored = stored;
        }
    }

    private final Map<Flag, DurableValue<Boolean>> values = new EnumMap<>(Flag.class);

    DirectoryFlags(SystemStore store, Runnable afterWrite) {
        for (Flag flag : Flag.values()) {
            values.put(
                    flag,
                    new DurableValue<>(
                            store.read(flag.stored)
                                    .filter(bytes -> bytes.length > 0)
                                    .isPresent(),
                            (value, done) -> store.write(flag.stored, value ? new byte[] {1} : new byte[0], done),
                            afterWrite));
        }
    }

    boolean has(Flag flag) {
        return values.get(flag).current();
    }

    void set(Flag flag, boolean value) {
        if (has(flag) != value) {
            values.get(flag).set(value);
            // No retry is scheduled for a flag that was changed back after a failed write.
            values.get(flag).write();
        }
    }

    boolean isSynced() {
        return values.values().stream().allMatch(DurableValue::isSynced);
    }

    /** Why a flag that is still to be stored could not be. */
    Optional<String> failure() {
        for (DurableValue<Boolean> value : values.values()) {
            if (!value.isSynced() && value.failure().isPresent()) {
                return value.failure();
            }
        }
        return Optional.empty();
    }

    /** Repeats the writes that failed. */
    void write() {
        values.values().forEach(DurableValue::write);
    }
}
