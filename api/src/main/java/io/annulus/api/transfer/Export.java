package io.annulus.api.transfer;

import io.annulus.api.Keyspace;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.spi.health.Blocking;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** Writes a keyspace to a file, as an {@linkplain Keyspace#iterate iteration} at a quorum finds it. */
public final class Export {
    private Export() {}

    /**
     * Writes {@code FILE.partial}, and renames it when it is complete and synced. A run that finds the partial file of an interrupted one continues it.
     *
     * @return the number of keys with a value
     * @throws FileAlreadyExistsException if the file exists
     * @throws AnnulusException if an arc could not be read for a minute
     */
    public static long run(Keyspace keyspace, Path file, FileFormat format, Progress progress)
            throws IOException, InterruptedException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(
                    file.toString(), null, "it exists. Choose another name, or delete it.");
        }
        Path partial = Checkpoint.beside(file, ".partial");
        Checkpoint checkpoint = new Checkpoint(
                Checkpoint.beside(file, ".progress"),
                "export of " + keyspace.settings().name() + " as "
                        + format.getClass().getName());
        long keys;
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock(channel, partial);
            keys = write(keyspace, channel, format, checkpoint, progress);
            Files.move(partial, file);
        }
        checkpoint.delete();
        return keys;
    }

    private static void lock(FileChannel channel, Path partial) throws IOException {
        String busy = "Another export is writing " + partial + ". Wait for it, or choose another name.";
        try {
            if (channel.tryLock() == null) {
                throw new IOException(busy);
            }
        } catch (OverlappingFileLockException e) {
            throw new IOException(busy, e);
        }
    }

    private static long write(
            Keyspace keyspace, FileChannel channel, FileFormat format, Checkpoint checkpoint, Progress progress)
            throws IOException, InterruptedException {
        long size = channel.size();
        Optional<List<String>> saved = checkpoint.load(3).filter(values -> Long.parseLong(values.get(0)) <= size);
        long offset = saved.map(values -> Long.parseLong(values.get(0))).orElse(0L);
        long keys = saved.map(values -> Long.parseLong(values.get(1))).orElse(0L);
        Optional<Cursor> next =
                Optional.of(saved.map(values -> Cursor.parse(values.get(2))).orElse(Cursor.start()));
        OutputStream out = new BufferedOutputStream(
                Channels.newOutputStream(channel.truncate(offset).position(offset)), 1 << 16);
        if (saved.isEmpty()) {
            checkpoint.delete();
            format.begin(out, new FileFormat.Origin(keyspace.settings().modeText(), System.currentTimeMillis()));
        }
        for (boolean isFirst = true; next.isPresent(); isFirst = false) {
            Cursor cursor = next.get();
            Chunk<StoredRecord> page = Retries.call(
                    progress, () -> Blocking.await(keyspace.records().read(cursor)));
            format.write(out, page.items());
            keys += page.items().stream()
                    .filter(record -> !record.values().isEmpty())
                    .count();
            next = page.next();
            if (next.isPresent() && (isFirst || checkpoint.isDue())) {
                out.flush();
                channel.force(false);
                checkpoint.save(channel.position(), keys, next.get());
            }
            progress.at(keys, next.map(Cursor::position).orElse(1.0));
        }
        format.end(out);
        out.flush();
        channel.force(true);
        return keys;
    }
}
