package io.annulus.itests.general;

import java.util.Locale;
import java.util.Optional;

/** A reason for which the store does not owe what a check asks. */
enum Excuse {
    /** The nodes that had a write have lost their data. */
    LOST_NODE,
    /** Too few owners of the key were left for a majority. */
    LOST_MAJORITY,
    /** The operator has accepted the loss of the key's range, or of what former members had not sent. */
    ACCEPTED_LOSS,
    /** The operator has replayed or dropped a held hint of the key. */
    HELD_HINTS,
    /** The ring was restored from snapshots that are older than the write. */
    RESTORE,
    /** An import has brought the value back, or has overwritten the key. */
    IMPORT,
    /** The operator has detached a link, moved a home or accepted a region's old data. */
    LINK_CHANGE,
    /** A clock was wrong at that time, and by enough to matter. */
    WRONG_CLOCK,
    /** The call was in flight while the operator replaced data. */
    IN_FLIGHT;

    Optional<Excuse> when(boolean applies) {
        return applies ? Optional.of(this) : Optional.empty();
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
