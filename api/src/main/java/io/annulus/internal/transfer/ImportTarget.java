package io.annulus.internal.transfer;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Implemented by a node's {@code Records}, so that links to other regions know the age of imported records. */
public interface ImportTarget {

    /** Why the keyspace may have purged a delete that an export lacks. */
    enum Hazard {
        /** It has purged beyond the export's {@link ReceivedDeletes}. */
        INCOMPLETE_FILE,
        /** The file is from elsewhere, and this region has purged since the end of a link that only received. */
        UNSENT_DELETES,

        /** A removed member has brought its records since the export began. */
        LATE_DELETES
    }

    /**
     * Records the age of an exact export. Call it before the first write, and after the last, because a link may have checked the data in between.
     * Does not block; any thread.
     *
     * @param exportMillis the wall time at which the export began
     * @param received what the export got from {@link ExportSource#awaitDeletes}
     * @return whether it is so old that it counts as restored data
     */
    CompletionStage<Boolean> announceImport(long exportMillis, ReceivedDeletes received);

    /**
     * Empty if the keyspace has purged no delete that an export lacks. Fails on a node that may have missed a purge. Does not block; any thread.
     *
     * @param isAnnounced whether {@link #announceImport} has been called for that export
     */
    CompletionStage<Optional<Hazard>> hazardOfMerge(long exportMillis, ReceivedDeletes received, boolean isAnnounced);
}
