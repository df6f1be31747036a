package io.annulus.api.transfer;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.spi.consensus.LeaseKeys;
import io.annulus.spi.health.Blocking;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the keys of a file to a keyspace of any cluster. It checks the whole file before it writes anything. */
public final class Import {
    /** How to treat a keyspace that already has records, including tombstones. */
    public enum Existing {
        /** Refuse to import. */
        REFUSE,
        /** Keep later writes and deletes. It needs an exact export that is younger than the tombstone retention, and a keyspace that is not linearizable. */
        MERGE,
        /** The same with an export of any age, although keys that were deleted and purged since then come back. */
        MERGE_ANY_AGE,
        /** Write the file's values as new ones, which replace what is there. */
        OVERWRITE
    }

    /**
     * @param keys the number of keys in the file, without deleted and expired ones and leases
     * @param origin empty if the file has only values
     */
    public record Result(long keys, Optional<FileFormat.Origin> origin) {}

    private static final long ANY_AGE = Long.MAX_VALUE;

    /** Precedes {@link #asOfMillis} in a checkpoint. Earlier releases have a deadline in the place of both. */
    private static final String AS_OF = "as of";

    private static final int BATCH_KEYS = 4_096;
    private static final long BATCH_BYTES = 8 << 20;

    private final Keyspace keyspace;
    private final Path file;
    private final FileFormat format;
    private final Progress progress;
    private final Checkpoint checkpoint;
    private Optional<FileFormat.Origin> origin;
    private long records;
    private long keys;
    private boolean joins;

    /** The wall time since which the file may have missed deletes that matter; {@link #ANY_AGE} if none does. */
    private long asOfMillis = ANY_AGE;

    private Import(Keyspace keyspace, Path file, FileFormat format, Existing existing, Progress progress)
            throws IOException {
        this.keyspace = keyspace;
        this.file = file;
        this.format = format;
        this.progress = progress;
        this.checkpoint = new Checkpoint(
                Checkpoint.beside(file, ".imported"),
                "import into " + keyspace.settings().name() + " of " + Files.size(file) + " bytes from "
                        + Files.getLastModifiedTime(file));
        check(existing);
    }

    /**
     * Imports a file. It notes its progress in {@code FILE.imported}, if the directory is writable.
     *
     * @throws IOException if the file is unreadable or invalid; the message names the place
     * @throws IllegalStateException if {@code existing} does not allow it
     * @throws AnnulusException if keys could not be written for a minute, or the export grew too old for a merge meanwhile
     */
    public static Result run(Keyspace keyspace, Path file, FileFormat format, Existing existing, Progress progress)
            throws IOException, InterruptedException {
        Import work = new Import(keyspace, file, format, existing, progress);
        work.admit(existing);
        return work.write(0);
    }

    /**
     * Continues an interrupted import of the same file into the same keyspace, in the same way.
     *
     * @throws IllegalStateException if there is none
     */
    public static Result resume(Keyspace keyspace, Path file, FileFormat format, Progress progress)
            throws IOException, InterruptedException {
        Import work = new Import(keyspace, file, format, Existing.REFUSE, progress);
        Optional<List<String>> earlier = work.checkpoint.load(3);
        List<String> saved = work.checkpoint
                .load(4)
                .or(() -> earlier)
                .orElseThrow(() -> new IllegalStateException("There is no interrupted import of " + file
                        + " into keyspace '" + keyspace.settings().name() + "'. Start it again."));
        work.joins = Boolean.parseBoolean(saved.get(1));
        long millis = Long.parseLong(saved.get(saved.size() - 1));
        work.asOfMillis = earlier.isEmpty() || millis == ANY_AGE
                ? millis
                : millis - keyspace.records().tombstoneRetention().toMillis();
        if (work.isTooOld()) {
            throw new IllegalStateException(
                    "The import was interrupted for so long that it could now bring deleted keys back. Start it again.");
        }
        return work.write(Long.parseLong(saved.get(0)));
    }

    private void check(Existing existing) throws IOException {
        KeyspaceSettings settings = keyspace.settings();
        try (InputStream in = open()) {
            FileFormat.Source source = format.read(in, keyspace.records());
            origin = source.origin();
            joins = existing != Existing.OVERWRITE
                    && origin.filter(from -> from.mode().equals(settings.modeText()))
                            .isPresent();
            for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
                Optional<String> problem = problemOf(next.get(), settings);
                if (problem.isPresent()) {
                    throw new IOException("The key at " + source.place() + " " + problem.get());
                }
                records++;
                keys += isImported(next.get()) ? 1 : 0;
            }
        }
    }

    private boolean isImported(StoredRecord record) {
        return !isLease(record)
                && record.values().stream()
                        .anyMatch(value ->
                                value.expiryMillis() == 0 || value.expiryMillis() > System.currentTimeMillis());
    }

    /** Exports of earlier releases contain leases. */
    private boolean isLease(StoredRecord record) {
        return keyspace.settings().linearizable() && LeaseKeys.isLease(record);
    }

    private static Optional<String> problemOf(StoredRecord record, KeyspaceSettings settings) {
        int longest = record.values().stream()
                .mapToInt(value -> value.bytes().length)
                .max()
                .orElse(0);
        if (record.key().length < 1 || record.key().length > KeyspaceSettings.MAX_KEY_BYTES) {
            return Optional.of(
                    "has " + record.key().length + " bytes. Use 1 to " + KeyspaceSettings.MAX_KEY_BYTES + ".");
        }
        if (longest > settings.maxValueBytes()) {
            return Optional.of("has a value of " + longest + " bytes, but the limit is " + settings.maxValueBytes()
                    + ". Raise maxValueBytes.");
        }
        return record.values().size() > 1 && settings.mode() != KeyspaceMode.CAUSAL
                ? Optional.of("has siblings. Resolve them first, or import into a causal keyspace.")
                : Optional.empty();
    }

    private void admit(Existing existing) throws InterruptedException {
        String name = "Keyspace '" + keyspace.settings().name() + "'";
        Duration retention = keyspace.records().tombstoneRetention();
        if (existing == Existing.OVERWRITE || existing == Existing.MERGE_ANY_AGE && joins) {
            return;
        }
        if (isEmpty()) {
            asOfMillis = System.currentTimeMillis();
            return;
        }
        if (existing == Existing.REFUSE || !joins) {
            throw new IllegalStateException(
                    name + " already has keys or tombstones. Choose overwrite to replace keys with the file's values"
                            + (joins
                                    ? ", or merge to keep later writes and deletes."
                                    : ". Merging needs an exact export of the same mode."));
        }
        if (keyspace.settings().linearizable()) {
            throw new IllegalStateException(
                    name
                            + " is linearizable, so a merge could bring deleted keys back. Choose merge-any-age to accept that, or overwrite.");
        }
        asOfMillis = origin.orElseThrow().startMillis();
        if (isTooOld()) {
            Duration age = Duration.ofMillis(System.currentTimeMillis() - asOfMillis);
            throw new IllegalStateException(
                    "The export is " + age.toHours() + " hours old, but deletes are remembered for "
                            + retention.toHours()
                            + " hours, so a merge could bring deleted keys back. Import into an empty keyspace, or choose merge-any-age.");
        }
    }

    private boolean isTooOld() {
        Duration retention = keyspace.records().tombstoneRetention();
        return !retention.isZero() && asOfMillis < System.currentTimeMillis() - retention.toMillis();
    }

    private boolean isEmpty() throws InterruptedException {
        for (Optional<Cursor> next = Optional.of(Cursor.start()); next.isPresent(); ) {
            Cursor cursor = next.get();
            Chunk<StoredRecord> page = Retries.call(
                    progress, () -> Blocking.await(keyspace.records().read(cursor)));
            if (!page.items().isEmpty()) {
                return false;
            }
            next = page.next();
        }
        return true;
    }

    /** A key that comes again ends the batch, so that its later value wins. */
    private Result write(long skipped) throws IOException, InterruptedException {
        boolean isResumable = Files.isWritable(file.toAbsolutePath().getParent());
        if (isResumable) {
            checkpoint.save(skipped, joins, AS_OF, asOfMillis);
        }
        Map<ByteBuffer, StoredRecord> batch = new LinkedHashMap<>();
        long done = 0;
        long bytes = 0;
        try (InputStream in = open()) {
            FileFormat.Source source = format.read(in, keyspace.records());
            for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
                ByteBuffer key = ByteBuffer.wrap(next.get().key());
                if (batch.size() == BATCH_KEYS || bytes >= BATCH_BYTES || batch.containsKey(key)) {
                    flush(batch);
                    bytes = 0;
                    if (isResumable && checkpoint.isDue()) {
                        checkpoint.save(done, joins, AS_OF, asOfMillis);
                    }
                    progress.at(done, (double) done / records);
                }
                if (done++ >= skipped && !isLease(next.get())) {
                    batch.put(key, next.get());
                    bytes += next.get().values().stream()
                            .mapToLong(value -> value.bytes().length)
                            .sum();
                }
            }
        }
        flush(batch);
        progress.at(done, 1);
        if (isResumable) {
            checkpoint.delete();
        }
        return new Result(keys, origin);
    }

    private void flush(Map<ByteBuffer, StoredRecord> batch) throws InterruptedException {
        Records target = keyspace.records();
        Retries.batch(
                progress,
                List.copyOf(batch.values()),
                some -> joins
                        ? target.join(
                                some.stream()
                                        .map(record -> Map.entry(record.key(), record.record()))
                                        .toList(),
                                asOfMillis)
                        : target.overwrite(some));
        batch.clear();
    }

    private InputStream open() throws IOException {
        return new BufferedInputStream(Files.newInputStream(file), 1 << 16);
    }
}
