package io.annulus.storage.value;

import io.annulus.api.storage.Compression;
import io.annulus.storage.file.Directory;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.merge.ValuePointer;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Decides where the records of a sorted table that is being written lie, and writes the large ones to a value file of the
 * table's number, which is made when the first one comes. One thread; unless it was finished, closing it deletes the file.
 */
public final class ValueSink implements Closeable {

    private final ValueFiles files;
    private final Directory directory;
    private final Packing packing;
    private final Compression compression;
    private final long number;
    private final int separateBytes;
    private final Set<Long> relocated;
    private final ValueCompression attempts = new ValueCompression();
    private Optional<ValueFileWriter> writer = Optional.empty();
    private long relocationLimit = Long.MAX_VALUE;
    private boolean begun;
    private boolean finished;

    ValueSink(
            ValueFiles files,
            Directory directory,
            Packing packing,
            Compression compression,
            long number,
            int separateBytes,
            Set<Long> relocated) {
        this.files = files;
        this.directory = directory;
        this.packing = packing;
        this.compression = compression;
        this.number = number;
        this.separateBytes = separateBytes;
        this.relocated = Set.copyOf(relocated);
    }

    /** Leaves records in their files once its own has so many bytes, so that its own can be evacuated on a full disk. */
    public ValueSink relocatingAtMost(long bytes) {
        relocationLimit = bytes;
        return this;
    }

    /** The bytes written so far. */
    public long sizeBytes() {
        return writer.isPresent() ? writer.get().sizeBytes() : 0;
    }

    /** The entry as the sorted table is to keep it; a record that has to be copied stays packed as it is. */
    public StoredEntry placed(StoredEntry entry) throws IOException {
        boolean stays = entry.pointer().isPresent()
                ? !relocated.contains(entry.pointer().get().file()) || sizeBytes() >= relocationLimit
                : entry.storedBytes() < separateBytes;
        if (stays) {
            return entry;
        }
        if (writer.isEmpty()) {
            begun = true;
            writer = Optional.of(new ValueFileWriter(directory, number, packing));
        }
        Compression next = attempts.next(compression);
        Optional<ValuePointer> copy = copy(entry, next);
        if (copy.isEmpty() && next != compression && entry.pointer().isPresent()) {
            // It is stored compressed, and must not expand because its neighbours do not compress.
            next = compression;
            copy = copy(entry, next);
        }
        if (copy.isPresent()) {
            return entry.storedAt(copy.get());
        }
        // Read, a damaged one is told as one of its table.
        byte[] record = entry.record();
        StoredEntry placed = entry.storedAt(writer.get().add(next, entry.place(), record));
        attempts.written(placed.holding(record));
        return placed;
    }

    private Optional<ValuePointer> copy(StoredEntry entry, Compression storedAs) throws IOException {
        return entry.pointer().isEmpty()
                ? Optional.empty()
                : files.copy(entry.place(), entry.pointer().get(), storedAs, writer.orElseThrow());
    }

    /** Makes all that was written durable, and the file findable. */
    public void finish() throws IOException {
        if (writer.isPresent()) {
            writer.get().sync();
            directory.sync();
        }
        finished = true;
    }

    @Override
    public void close() throws IOException {
        if (writer.isPresent()) {
            writer.get().close();
        }
        // Also where the writer came to nothing: it may have made the file, and then met a full disk.
        if (begun && !finished) {
            directory.delete(ValueFile.fileName(number));
        }
    }
}
