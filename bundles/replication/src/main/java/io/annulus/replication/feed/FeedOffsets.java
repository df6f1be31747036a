package io.annulus.replication.feed;

import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.StorageEngine;
import io.annulus.api.storage.SystemStore;
import io.annulus.replication.context.NodeContext;
import io.annulus.spi.consensus.CopyMark;
import io.annulus.spi.identity.Lineage;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates between positions in the change log and offsets in cursors. A restore rewinds the log and keeps the store id, so new entries take
 * positions that a reader has passed. Each restore therefore moves the offsets to a random base, and an earlier cursor then points outside the log.
 * Owned by the event loop.
 *
 * <p>Value {@code feed-base} of the system store, big endian: i64 base, i64 wall time at which it was chosen. Without it the base is 0.
 */
public final class FeedOffsets {

    private static final Logger LOG = LoggerFactory.getLogger(FeedOffsets.class);
    private static final String NAME = "feed-base";
    private static final int BYTES = 2 * Long.BYTES;
    private static final long RETRY_MILLIS = 10_000;

    private final NodeContext node;
    private final SystemStore system;
    private final long base;

    public FeedOffsets(NodeContext node, StorageEngine storage) {
        this.node = node;
        this.system = storage.system();
        ByteBuffer stored = ByteBuffer.wrap(system.read(NAME).orElse(new byte[BYTES]));
        long chosenMillis = stored.getLong(Long.BYTES);
        long nowMillis = node.clock().millis();
        Optional<CopyMark> restore = CopyMark.read(system).filter(CopyMark::isRestore);
        if (storage.lineage().provenance() == Lineage.Provenance.DECLARED_LATEST
                || restore.filter(mark -> mark.millis() > chosenMillis || chosenMillis > nowMillis)
                        .isPresent()) {
            this.base = storage.identity().origin() >>> 2;
            store(ByteBuffer.allocate(BYTES).putLong(base).putLong(nowMillis).array());
        } else {
            this.base = stored.getLong(0);
        }
    }

    long offsetOf(long position) {
        return base + position;
    }

    /** Offset 0 is that of a reader which has not met this node yet. */
    long positionOf(long offset) {
        return offset == 0 ? 0 : offset - base;
    }

    private void store(byte[] value) {
        system.write(NAME, value, Completion.of(name -> {}, failure -> {
            if (!node.isClosed()) {
                LOG.warn(
                        "The restore could not be noted for the change feed. Retrying; check the disk with kv:doctor: {}",
                        failure.getMessage());
                node.after(RETRY_MILLIS, () -> store(value));
            }
        }));
    }
}
