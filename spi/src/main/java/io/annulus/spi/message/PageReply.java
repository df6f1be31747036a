package io.annulus.spi.message;

import io.annulus.spi.storage.Entry;
import java.util.List;

/**
 * The reply to a {@link ScanRequest} or a {@link FeedSliceRequest}.
 *
 * @param storeId the data directory that replies
 * @param next the position in the change log at which to continue
 * @param more whether further records or entries follow
 * @param gap whether entries of the change log before {@code next} are missing
 * @param entries those of a change log have outlines, or empty records
 */
public record PageReply(
        long requestId, ReplicaStatus status, long storeId, long next, boolean more, boolean gap, List<Entry> entries)
        implements Message {

    public PageReply {
        entries = List.copyOf(entries);
    }

    @Override
    public Verb verb() {
        return Verb.PAGE_REPLY;
    }
}
