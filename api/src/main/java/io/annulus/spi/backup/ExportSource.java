package io.annulus.spi.backup;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Implemented by a node's {@code Records}, so that an exact export can say which deletes of other regions it has. Any thread; no call blocks. */
public interface ExportSource {
    /** False if the keyspace has no records from another ring, and so has {@link ReceivedDeletes#ALL}. */
    boolean mayLackDeletes();

    /**
     * Waits up to 10 s for the regions that send the keyspace. Call it before the first read.
     *
     * @return empty for restored data that no sender has checked
     */
    CompletionStage<Optional<ReceivedDeletes>> awaitDeletes();
}
