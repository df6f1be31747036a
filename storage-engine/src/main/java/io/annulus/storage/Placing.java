package io.annulus.storage;

import io.annulus.api.storage.Compression;
import io.annulus.spi.storage.StorageFullException;
import io.annulus.storage.file.ScarceException;
import io.annulus.storage.value.PackedAhead;
import io.annulus.storage.value.ValueLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * What comes before the log is touched, so that writes can be refused without effect: room is asked for, and large records are
 * written beside the log, those of a batch to be synced with their sync. For who has taken the end of the log.
 */
final class Placing {

    private final EngineParts parts;
    private final Fence fence;
    private final LogTail tail;
    private final SpaceAdmission admission;

    /**
     * What may be appended.
     *
     * @param writes as the log is to keep them, without those that were refused for disk space
     * @param refusal why none of them may be; empty when all may
     */
    record Placed(List<PendingWrite> writes, Optional<? extends RuntimeException> refusal) {
        boolean isAppendable() {
            return refusal.isEmpty() && !writes.isEmpty();
        }
    }

    Placing(EngineParts parts, Fence fence, LogTail tail, DiskReserve reserve) {
        this.parts = parts;
        this.fence = fence;
        this.tail = tail;
        this.admission =
                new SpaceAdmission(reserve, tail, parts.config().values().directBytes());
    }

    /** A write that has to wait for a sync: a large record is packed meanwhile. Loop, without the end of the log. */
    PendingWrite packedAhead(PendingWrite write) {
        Compression compression = write.table().options().compression();
        if (compression == Compression.NONE
                || write.table().valueCompression().isSkipping()
                || ValueLog.bytesOf(write.entry(), parts.config().values().directBytes()) == 0) {
            return write;
        }
        PackedAhead ahead =
                new PackedAhead(parts.codec(), compression, write.entry().record());
        EngineThreads.runUnlessEnded(parts.threads().packing(), ahead);
        write.packAhead(ahead);
        return write;
    }

    /** Writes that are to be synced; log thread, which lets go of the end of the log for as long as it syncs large records. */
    Placed ofBatch(List<PendingWrite> writes) {
        return placedIfReserved(writes, true);
    }

    /** Logs and shows writes that are not to be synced first; why not, if so. Log thread. */
    Optional<? extends RuntimeException> admitAndShow(List<PendingWrite> writes) {
        return appendAndShow(placedIfReserved(writes, false));
    }

    /** Whether the event loop may append these writes itself. */
    boolean isAmpleFor(Queue<PendingWrite> waiting, PendingWrite write) {
        return admission.isAmple(write.bytes() + (waiting.isEmpty() ? 0 : PendingWrite.bytesOf(waiting)));
    }

    /** Logs and shows writes for which space is ample; why not, if so. */
    Optional<? extends RuntimeException> appendAndShow(List<PendingWrite> writes) {
        return appendAndShow(placed(writes, valueBytes(writes), fence.refusal(), false));
    }

    /** The same for one write. */
    Optional<? extends RuntimeException> appendAndShow(PendingWrite write) {
        if (fence.isRaised()
                || ValueLog.bytesOf(write.entry(), parts.config().values().directBytes()) > 0) {
            return appendAndShow(List.of(write));
        }
        try {
            tail.appendAndShow(write);
        } catch (Throwable e) {
            fence.raise(e);
        }
        return fence.refusal();
    }

    private Optional<? extends RuntimeException> appendAndShow(Placed placed) {
        if (placed.refusal().isPresent()) {
            return placed.refusal();
        }
        try {
            for (PendingWrite write : placed.writes()) {
                tail.appendAndShow(write);
            }
        } catch (Throwable e) {
            fence.raise(e);
        }
        return fence.refusal();
    }

    private Placed placed(
            List<PendingWrite> writes, long beside, Optional<? extends RuntimeException> refusal, boolean syncedFirst) {
        if (refusal.isPresent() || beside == 0) {
            return new Placed(writes, refusal);
        }
        try {
            // Beside the packing thread: to follow it from record to record would pack each of them twice.
            writes.forEach(write -> write.ahead().ifPresent(PackedAhead::run));
            List<PendingWrite> placed = new ArrayList<>(writes.size());
            boolean isAnyBeside = false;
            for (PendingWrite write : writes) {
                PendingWrite now = tail.placed(write, syncedFirst);
                isAnyBeside |= now.entry().pointer().isPresent();
                placed.add(now);
            }
            if (syncedFirst && isAnyBeside) {
                sync();
            }
            return new Placed(placed, fence.refusal());
        } catch (ScarceException e) {
            return new Placed(
                    writes,
                    Refusal.full("cannot write a large record (" + e.getMessage()
                            + "); free some disk space, or raise the open file limit"));
        } catch (Throwable e) {
            fence.raise(e);
            return new Placed(writes, fence.refusal());
        }
    }

    private void sync() throws IOException {
        tail.release();
        try {
            tail.syncPlaced();
        } finally {
            tail.take();
        }
    }

    private Placed placedIfReserved(List<PendingWrite> writes, boolean syncedFirst) {
        if (fence.isRaised() || !tail.isOpen()) {
            return new Placed(writes, fence.isRaised() ? fence.refusal() : Optional.of(noSegment()));
        }
        List<PendingWrite> admitted = admission.admitted(writes);
        boolean staysInLog = syncedFirst
                && admitted.size() == 1
                && admitted.get(0).bytes() < parts.config().values().loneBytes();
        return placed(admitted, staysInLog ? 0 : valueBytes(admitted), fence.refusal(), syncedFirst);
    }

    private StorageFullException noSegment() {
        return tail.lack().isEmpty() ? Refusal.closed() : new StorageFullException(tail.lack());
    }

    private long valueBytes(List<PendingWrite> writes) {
        int direct = parts.config().values().directBytes();
        long bytes = 0;
        for (PendingWrite write : writes) {
            bytes += ValueLog.bytesOf(write.entry(), direct);
        }
        return bytes;
    }
}
