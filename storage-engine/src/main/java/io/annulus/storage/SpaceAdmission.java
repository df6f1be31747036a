package io.annulus.storage;

import io.annulus.storage.value.ValueLog;
import java.util.ArrayList;
import java.util.List;

/** Refuses each write whose claim the free space does not cover. For the thread that holds the end of the log. */
final class SpaceAdmission {
    /** The event loop writes at most so much between two measurements. */
    private static final long UNMEASURED_BYTES = 256 << 10;

    private final DiskReserve reserve;
    private final LogTail tail;
    private final int directBytes;
    private long allowance;
    private long segmentWithoutSpares;

    SpaceAdmission(DiskReserve reserve, LogTail tail, int directBytes) {
        this.reserve = reserve;
        this.tail = tail;
        this.directBytes = directBytes;
    }

    /** Whether so many bytes fit easily. If not, the event loop leaves them to the log thread, which may delete spares. */
    boolean isAmple(long bytes) {
        allowance -= bytes;
        if (allowance >= 0) {
            return true;
        }
        DiskReserve.Reading reading = reserve.measure();
        allowance = reading.isTight(bytes + UNMEASURED_BYTES) ? 0 : UNMEASURED_BYTES;
        return !reading.isTight(bytes);
    }

    /** Returns the writes that fit, and marks the others as refused. Log thread. */
    List<PendingWrite> admitted(List<PendingWrite> writes) {
        DiskReserve.Reading reading = reserve.measure();
        if (!reading.isTight(PendingWrite.bytesOf(writes))) {
            return writes;
        }
        allowance = 0;
        if (segmentWithoutSpares != tail.segment()) {
            segmentWithoutSpares = tail.segment();
            tail.dropSpares();
            reading = reserve.measure();
        }
        List<PendingWrite> admitted = new ArrayList<>();
        long bytes = 0;
        for (PendingWrite write : writes) {
            if (reading.admits(write.claim(), bytes + ValueLog.bytesOf(write.entry(), directBytes))) {
                admitted.add(write);
                bytes += write.bytes();
            } else {
                write.refuse(reserve.refuse(reading));
            }
        }
        return admitted;
    }
}
