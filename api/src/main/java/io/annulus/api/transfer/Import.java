package io.annulus.api.transfer;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.internal.LeaseKeys;
import io.annulus.internal.task.Blocking;
import io.annulus.internal.transfer.ImportTarget;
import io.annulus.internal.transfer.ImportTarget.Hazard;
import io.annulus.internal.transfer.ReceivedDeletes;
import io.annulus.internal.transfer.Retries;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Writes the keys of a file to a keyspace of any cluster. It checks the whole file before it writes anything. */
public final class Import {
    /** How to treat a keyspace that already has records, including tombstones. */
    public enum Existing {
        /** Refuse to import. */
        REFUSE,
        /**
         * Keep later writes and deletes. It needs an exact export that is younger than the tombstone retention, and a keyspace that is not linearizable.
         * An export that may lack earlier deletes, of another region or of a member that was down or removed, is refused once the keyspace may have purged one.
         * A keyspace that has or had other regions assumes that of a file that does not say, such as one of an earlier release.
         * A detached region that only received the keyspace assumes it of every file but its own.
         */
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

    private static final int BATCH_KEYS = 4_096;
    private static final int SAMPLED_KEYS = 256;
    private static final long BATCH_BYTES = 8 << 20;

    /** The heap that a value takes besides its bytes. */
    private static final int VALUE_OVERHEAD_BYTES = 64;

    private final Keyspace keyspace;
    private final Path file;
    private final FileFormat format;
    private final Progress progress;
    private final Checkpoint checkpoint;
    private final Continuity continuity;
    private final String fileVersion;
    private final boolean isMerge;
    private final Optional<ListedSlice> listed;
    private final List<String> notes = new ArrayList<>();
    private Optional<FileFormat.Origin> origin;
    private ReceivedDeletes received;
    private long records;
    private long keys;
    private boolean joins;

    /** The cluster's time when the check met the first value with an expiry; 0 before. */
    private long checkMillis;

    /** The wall time since which the file may have missed deletes that matter; {@link #ANY_AGE} if none does. */
    private long asOfMillis = ANY_AGE;

    private Import(Keyspace keyspace, Path file, FileFormat format, boolean isMerge, Progress progress)
            throws IOException, InterruptedException {
        this.keyspace = keyspace;
        this.file = file;
        this.format = format;
        this.progress = progress;
        this.fileVersion = versionOf(file);
        this.isMerge = isMerge;
        this.listed = isMerge ? Optional.empty() : ListedSlice.of(file);
        this.checkpoint = new Checkpoint(
                Checkpoint.beside(file, ".imported"),
                "import into " + keyspace.settings().name() + " of " + fileVersion
                        + listed.map(slice -> " in the backup of " + slice.startMillis())
                                .orElse(""));
        this.continuity = new Continuity(keyspace, progress, "import");
    }

    /**
     * Imports a file. It notes its progress in {@code FILE.imported}, if the directory is writable.
     *
     * @throws IOException if the file is unreadable or invalid; the message names the place
     * @throws IllegalStateException if {@code existing} does not allow it, or the keyspace is truncated meanwhile
     * @throws AnnulusException if keys could not be written for a minute, or the export grew too old for a merge meanwhile
     */
    public static Result run(Keyspace keyspace, Path file, FileFormat format, Existing existing, Progress progress)
            throws IOException, InterruptedException {
        Import work = new Import(keyspace, file, format, false, progress);
        work.joins = existing != Existing.OVERWRITE;
        work.check();
        work.admit(existing);
        work.announce();
        return work.write(0);
    }

    /**
     * Continues an interrupted import of the same file into the same keyspace, in the same way.
     *
     * @throws IllegalStateException if there is none, or if it began in another cluster or before a truncation
     */
    public static Result resume(Keyspace keyspace, Path file, FileFormat format, Progress progress)
            throws IOException, InterruptedException {
        Import work = new Import(keyspace, file, format, false, progress);
        long done = work.restore();
        if (work.isTooOld()) {
            throw new IllegalStateException(
                    "The import was interrupted for so long that it could now bring deleted keys back. Start it again.");
        }
        work.check();
        work.checkStillThere(done);
        return work.write(done);
    }

    /**
     * Merges an exact export into a keyspace of the same mode, as {@link Records#join(List, long)} does. It writes no file.
     *
     * @param asOfMillis the wall time since which the keyspace's deletes must prevail, such as one at which it was empty
     */
    public static Result merge(Keyspace keyspace, Path file, long asOfMillis, Progress progress)
            throws IOException, InterruptedException {
        Import work = new Import(keyspace, file, FileFormat.EXACT, true, progress);
        work.joins = true;
        work.asOfMillis = asOfMillis;
        work.check();
        if (!work.joins) {
            throw new IOException("The export is not of a keyspace with mode "
                    + keyspace.settings().mode().text() + ". Import it into one of its own mode.");
        }
        return work.write(0);
    }

    /** Whether a keyspace or a slice of it has a matching record or tombstone. It retries as an import does. */
    public static boolean anyMatch(Keyspace keyspace, Cursor start, Predicate<StoredRecord> wanted, Progress progress)
            throws InterruptedException {
        for (Optional<Cursor> next = Optional.of(start); next.isPresent(); ) {
            Chunk<StoredRecord> page = Retries.page(progress, keyspace, next.get());
            if (page.items().stream().anyMatch(wanted)) {
                return true;
            }
            next = page.next();
        }
        return false;
    }

    private void save(long done) throws IOException {
        checkpoint.save(done, joins, asOfMillis, continuity.text());
    }

    /** Returns the number of records that are done. */
    private long restore() throws IOException {
        Optional<List<String>> earlier = checkpoint.loadUnhashed(3);
        List<String> saved = checkpoint
                .load(4)
                .or(() -> earlier)
                .orElseThrow(() -> new IllegalStateException("There is no interrupted import of " + file
                        + " into keyspace '" + keyspace.settings().name() + "'. Start it again."));
        joins = Boolean.parseBoolean(saved.get(1));
        asOfMillis = Long.parseLong(saved.get(2));
        if (earlier.isPresent()) {
            // An earlier release saved a deadline, and nothing that shows whether its records are still there.
            asOfMillis -= asOfMillis == ANY_AGE
                    ? 0
                    : keyspace.records().tombstoneRetention().toMillis();
            notes.add("An earlier release began the import, so it was repeated from the first key.");
            return 0;
        }
        continuity.checkSaved(saved.get(3));
        return Long.parseLong(saved.get(0));
    }

    private void check() throws IOException, InterruptedException {
        String mode = keyspace.settings().mode().text();
        long expired = 0;
        long leases = 0;
        try (InputStream in = RecordFile.open(file)) {
            FileFormat.Source source = format.read(in, keyspace.records());
            origin = source.origin();
            joins &= origin.filter(from -> from.mode().equals(mode)).isPresent();
            for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
                StoredRecord record = next.get();
                StoredRecord live = withoutExpired(record);
                Optional<String> problem =
                        Retries.call(progress, () -> problemOf(record).or(() -> refusalOf(joins ? record : live)));
                if (problem.isPresent()) {
                    throw new IOException("The key at " + source.place() + " " + problem.get());
                }
                if (++records % BATCH_KEYS == 0 && isMerge) {
                    progress.at(0, 0);
                }
                keys += isImported(record) ? 1 : 0;
                leases += isLease(record) ? 1 : 0;
                expired += record.values().size() - live.values().size();
            }
            notes.addAll(source.notes());
            received = ExactFormat.received(source).orElse(ReceivedDeletes.UNKNOWN);
        }
        listed.ifPresent(slice -> {
            origin = origin.map(own -> new FileFormat.Origin(own.mode(), slice.startMillis()));
            received = slice.received().orElse(ReceivedDeletes.UNKNOWN);
        });
        if (leases > 0) {
            notes.add("Left out " + leases + " leases.");
        }
        if (expired > 0) {
            notes.add("Left out " + expired + " expired values.");
        }
    }

    /** A truncation key by key leaves no mark in the ring, but it leaves none of the imported keys either. */
    private void checkStillThere(long done) throws IOException, InterruptedException {
        int missing = 0;
        try (InputStream in = RecordFile.open(file)) {
            FileFormat.Source source = format.read(in, keyspace.records());
            for (long read = 0; read < done && missing < SAMPLED_KEYS; read++) {
                StoredRecord record = source.next().orElseThrow();
                if (isImported(record)) {
                    if (Retries.call(progress, () -> Blocking.await(keyspace.get(record.key(), ReadOptions.quorum())))
                            instanceof ReadResult.Found) {
                        return;
                    }
                    missing++;
                }
            }
        }
        if (missing > 0) {
            throw new IllegalStateException(
                    "Keyspace '" + keyspace.settings().name() + "' was truncated after the import began, or its first "
                            + missing + " keys were deleted. Start it again.");
        }
    }

    private Optional<String> refusalOf(StoredRecord record) {
        Records target = keyspace.records();
        return (joins ? Blocking.await(target.refusalOfJoin(record)) : target.refusalOfOverwrite(record))
                .map(why -> "cannot be imported. " + why);
    }

    /** Only for checks and counts. The store judges each value again when it writes it. */
    private StoredRecord withoutExpired(StoredRecord record) throws InterruptedException {
        if (checkMillis == 0 && record.values().stream().anyMatch(value -> value.expiryMillis() != 0)) {
            checkMillis = nowMillis();
        }
        return new StoredRecord(
                record.key(),
                record.record(),
                record.values().stream()
                        .filter(value -> value.expiryMillis() == 0 || value.expiryMillis() > checkMillis)
                        .toList());
    }

    private long nowMillis() throws InterruptedException {
        return Retries.nowMillis(progress, keyspace);
    }

    private boolean isImported(StoredRecord record) throws InterruptedException {
        return !isLease(record) && !withoutExpired(record).values().isEmpty();
    }

    /** Exports of earlier releases contain leases. */
    private boolean isLease(StoredRecord record) {
        return keyspace.settings().linearizable() && LeaseKeys.isLease(record);
    }

    private Optional<String> problemOf(StoredRecord record) {
        KeyspaceSettings settings = keyspace.settings();
        int longest = record.values().stream()
                .mapToInt(value -> value.bytes().length)
                .max()
                .orElse(0);
        if (record.key().length < 1 || record.key().length > KeyspaceSettings.MAX_KEY_BYTES) {
            return Optional.of(
                    "has " + record.key().length + " bytes. Use 1 to " + KeyspaceSettings.MAX_KEY_BYTES + ".");
        }
        // The store judges the values of a merge, because it allows more for a restore.
        if (!isMerge && longest > settings.maxValueBytes()) {
            return Optional.of("has a value of " + longest + " bytes, but the limit is " + settings.maxValueBytes()
                    + ". Raise maxValueBytes.");
        }
        return record.values().size() > 1 && settings.mode() != KeyspaceMode.CAUSAL
                ? Optional.of("has siblings. Resolve them first, or import into a causal keyspace.")
                : Optional.empty();
    }

    private void admit(Existing existing) throws IOException, InterruptedException {
        String name = "Keyspace '" + keyspace.settings().name() + "'";
        Duration retention = keyspace.records().tombstoneRetention();
        if (existing == Existing.OVERWRITE || existing == Existing.MERGE_ANY_AGE && joins) {
            return;
        }
        if (!anyMatch(keyspace, Cursor.start(), any -> true, progress)) {
            asOfMillis = nowMillis();
            return;
        }
        if (existing == Existing.REFUSE || !joins) {
            throw notAdmitted(
                    name + " already has keys or tombstones. Choose overwrite to replace keys with the file's values"
                            + (joins
                                    ? ", or merge to keep later writes and deletes."
                                    : ". Merging needs an exact export of the same mode."));
        }
        if (keyspace.settings().linearizable()) {
            throw notAdmitted(
                    name
                            + " is linearizable, so a merge could bring deleted keys back. Choose merge-any-age to accept that, or overwrite.");
        }
        asOfMillis = origin.orElseThrow().startMillis();
        if (isTooOld()) {
            Duration age = Duration.ofMillis(nowMillis() - asOfMillis);
            throw notAdmitted(
                    "The export is " + age.toHours() + " hours old, but deletes are remembered for "
                            + retention.toHours()
                            + " hours, so a merge could bring deleted keys back. Import into an empty keyspace, or choose merge-any-age.");
        }
        Optional<Hazard> hazard = Retries.call(progress, () -> hazardOfMerge(false));
        if (hazard.isPresent()) {
            throw notAdmitted(explain(hazard.get())
                    + (checkpoint.load(4).isPresent()
                            ? " To continue the interrupted import of this file, use --resume."
                            : ""));
        }
    }

    /** Only a merge is as old as its export. A purge is announced well before it removes a tombstone, so one check covers a try. */
    private Optional<Hazard> hazardOfMerge(boolean isAnnounced) {
        if (origin.filter(from -> from.startMillis() == asOfMillis).isEmpty()
                || !(keyspace.records() instanceof ImportTarget target)) {
            return Optional.empty();
        }
        return Blocking.await(target.hazardOfMerge(asOfMillis, received, isAnnounced));
    }

    private String causeOf(Hazard hazard) {
        if (hazard == Hazard.UNSENT_DELETES) {
            return "The file is not this region's, and this region never sent its deletes to the one from which it received the keyspace."
                    + " It may have purged some since the link ended,";
        }
        if (hazard == Hazard.LATE_DELETES) {
            return "A removed member of this cluster or of a linked region has returned. Only an export that begins 22 minutes after its handover"
                    + " (see kv:repair --status on it) is sure to have its deletes."
                    + " This keyspace may have purged some,";
        }
        return received.isKnown() || received.linkedMillis() != Long.MAX_VALUE
                ? "The file may lack deletes: a member was down, its region had not caught up with another one, it needed --accept-missing,"
                        + " or its backup has gaps. This keyspace, or the source of an earlier import, may have purged such deletes,"
                : "The file does not say which deletes of other regions it has, and this keyspace may have purged some,";
    }

    private String explain(Hazard hazard) {
        return causeOf(hazard)
                + " so a merge could bring deleted keys back. "
                + (listed.isPresent()
                        ? "Use kv:backup restore, which fills the keyspace of the same name"
                        : "Import into an empty keyspace")
                + ", or choose merge-any-age.";
    }

    /** A restore records the history of its backup instead, and an operator who has chosen any age has accepted that deleted keys come back. */
    private void announce() throws InterruptedException {
        if (joins && !isMerge && asOfMillis != ANY_AGE && keyspace.records() instanceof ImportTarget target) {
            Retries.call(
                    progress,
                    () -> Blocking.await(
                            target.announceImport(origin.orElseThrow().startMillis(), received)));
        }
    }

    private static IllegalStateException notAdmitted(String why) {
        return new IllegalStateException(why + " Nothing was changed. See the option --existing.");
    }

    private boolean isTooOld() throws InterruptedException {
        Duration retention = keyspace.records().tombstoneRetention();
        return !retention.isZero() && asOfMillis != ANY_AGE && asOfMillis < nowMillis() - retention.toMillis();
    }

    /** A key that comes again ends the batch, so that its later value wins. */
    private Result write(long skipped) throws IOException, InterruptedException {
        boolean isResumable = !isMerge && Files.isWritable(file.toAbsolutePath().getParent());
        if (isResumable) {
            save(skipped);
        }
        Map<ByteBuffer, StoredRecord> batch = new LinkedHashMap<>();
        long done = 0;
        long bytes = 0;
        long repeated = 0;
        try (InputStream in = RecordFile.open(file)) {
            FileFormat.Source source = format.read(in, keyspace.records());
            for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
                ByteBuffer key = ByteBuffer.wrap(next.get().key());
                if (batch.size() == BATCH_KEYS || bytes >= BATCH_BYTES || batch.containsKey(key)) {
                    repeated += batch.containsKey(key) ? 1 : 0;
                    flush(batch);
                    bytes = 0;
                    if (isResumable && checkpoint.step()) {
                        save(done);
                    }
                    progress.at(done, (double) done / records);
                }
                if (done++ >= skipped && !isLease(next.get())) {
                    batch.put(key, next.get());
                    bytes += heapOf(next.get());
                }
            }
        }
        flush(batch);
        announce();
        progress.at(done, 1);
        if (isResumable) {
            checkpoint.delete();
        }
        if (repeated > 0 && !joins) {
            notes.add("At least " + repeated + " keys repeat an earlier one, whose value they replaced.");
        }
        notes.forEach(progress::note);
        return new Result(keys, origin);
    }

    private static long heapOf(StoredRecord record) {
        return record.key().length
                + record.record().length
                + record.values().stream()
                        .mapToLong(value -> VALUE_OVERHEAD_BYTES + value.bytes().length)
                        .sum();
    }

    private void flush(Map<ByteBuffer, StoredRecord> batch) throws IOException, InterruptedException {
        if (!versionOf(file).equals(fileVersion)) {
            throw new IOException(
                    file
                            + " changed during the import, which may have written some of its keys. Import it again when it is complete.");
        }
        Records target = keyspace.records();
        Retries.batch(progress, List.copyOf(batch.values()), some -> {
            hazardOfMerge(true).ifPresent(hazard -> {
                throw new IllegalStateException(explain(hazard) + " The keys that were merged before the purge stay.");
            });
            return joins
                    ? target.join(
                            some.stream()
                                    .map(record -> Map.entry(record.key(), record.record()))
                                    .toList(),
                            asOfMillis)
                    : target.overwrite(some);
        });
        batch.clear();
        continuity.check();
    }

    private static String versionOf(Path file) throws IOException {
        return Files.size(file) + " bytes from " + Files.getLastModifiedTime(file);
    }
}
