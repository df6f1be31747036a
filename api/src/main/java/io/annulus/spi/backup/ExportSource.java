package io.annulus.spi.backup;

import io.annulus.api.Keyspace;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Implemented by a node's {@code Records}, so that an exact export can say which deletes of other regions it has. Any thread; no call blocks. */
public interface ExportSource {
    /** What later reads will have. Empty for a decorator, which cannot tell, and for a linearizable keyspace, whose values are imported as new writes. */
    static CompletionStage<Optional<ReceivedDeletes>> deletesOf(Keyspace keyspace, boolean waits) {
        if (keyspace.settings().linearizable() || !(keyspace.records() instanceof ExportSource source)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return source.mayLackDeletes()
                ? source.awaitDeletes(waits)
                : CompletableFuture.completedStage(Optional.of(ReceivedDeletes.ALL));
    }

    /** False if the keyspace has no records from another ring, and so has {@link ReceivedDeletes#ALL}. */
    boolean mayLackDeletes();

    /**
     * Waits up to 10 s for the regions that send the keyspace. Call it before the first read.
     *
     * @param waits false to assume at once that this region lags
     * @return empty for restored data in a keyspace without senders
     */
    CompletionStage<Optional<ReceivedDeletes>> awaitDeletes(boolean waits);
}
