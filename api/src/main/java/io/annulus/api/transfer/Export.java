package io.annulus.api.transfer;

import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.Keyspace;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.cluster.NodeId;
import io.annulus.internal.task.Blocking;
import io.annulus.internal.transfer.ExportEnd;
import io.annulus.internal.transfer.ExportSource;
import io.annulus.internal.transfer.ReceivedDeletes;
import io.annulus.internal.transfer.Retries;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** Writes a keyspace to a file, which then has every key that existed from the start of the export to its end. */
public final class Export {
    /**
     * @param keys the number of keys with a value
     * @param startMillis the wall time at which the export began; empty if that is not known
     */
    public record Summary(long keys, OptionalLong startMillis) {}

    private final Keyspace keyspace;
    private final FileFormat format;
    private final Progress progress;
    private final Checkpoint checkpoint;
    private final Continuity continuity;
    private final KeySample sample = new KeySample();
    private long startMillis;
    private Optional<ReceivedDeletes> received = Optional.empty();
    private long keys;
    private boolean acceptsMissing;
    private boolean mayLackWrites;
    private boolean hasMetDoubt;

    /** Whether the nodes that could hide a write have to be found before the next page: after a resumption, or a page without enough owners. */
    private boolean mustAwaitStandIns;

    private Export(Keyspace keyspace, Path file, FileFormat format, Progress progress) throws InterruptedException {
        this.keyspace = keyspace;
        this.format = format;
        this.progress = progress;
        checkpoint = new Checkpoint(
                Checkpoint.beside(file, ".progress"),
                "export of " + keyspace.settings().name() + " "
                        + keyspace.settings().mode().text() + " as "
                        + format.getClass().getName());
        continuity = new Continuity(keyspace, progress, "export");
    }

    /**
     * Writes {@code FILE.partial}, renames it when it is complete and synced, and syncs the directory. It discards what an interrupted export has left.
     *
     * @return the number of keys with a value
     * @throws FileAlreadyExistsException if the file exists
     * @throws IllegalStateException if the keyspace is truncated meanwhile
     * @throws io.annulus.api.AnnulusException if an arc could not be read, or unreachable nodes, hints or a range in doubt could hide a write, in 60 tries
     */
    public static long run(Keyspace keyspace, Path file, FileFormat format, Progress progress)
            throws IOException, InterruptedException {
        return begin(keyspace, file, format, progress, false);
    }

    /**
     * As {@link #run}, but goes on if unreachable nodes, hints or a range in doubt could hide a write. It then says so in a note, and cannot be resumed.
     * Such a file may also lack any delete; see {@link Import.Existing#MERGE}. Every arc must still be readable.
     */
    public static long runAcceptingMissing(Keyspace keyspace, Path file, FileFormat format, Progress progress)
            throws IOException, InterruptedException {
        return begin(keyspace, file, format, progress, true);
    }

    private static long begin(
            Keyspace keyspace, Path file, FileFormat format, Progress progress, boolean acceptsMissing)
            throws IOException, InterruptedException {
        Export work = new Export(keyspace, file, format, progress);
        work.acceptsMissing = acceptsMissing;
        work.startMillis = Retries.nowMillis(progress, keyspace);
        try (PartialFile partial = new PartialFile(file, keyspace.records())) {
            partial.lock();
            if (partial.size() > 0) {
                progress.note("Discarded " + partial.size()
                        + " bytes of an interrupted export, and started from the beginning.");
            }
            work.checkpoint.delete();
            partial.keep(0);
            format.begin(
                    partial.out(),
                    new FileFormat.Origin(keyspace.settings().mode().text(), work.startMillis));
            Retries.standIns(progress, keyspace, work::onHiding);
            work.awaitDeletes();
            return work.writeOrExplain(partial, Cursor.start()).keys();
        }
    }

    private void onHiding(Set<NodeId> hiding) {
        if (acceptsMissing) {
            missWritesOf(hiding);
            return;
        }
        throw new UnavailableException(
                "The export could miss acknowledged writes, because nodes " + hiding
                        + " do not reply or their hints are not delivered."
                        + " Start them and run kv:hints --wait, or use kv:export --accept-missing (Export.runAcceptingMissing), which still needs a read quorum of every arc.",
                Receipt.none(0));
    }

    private void missWritesOf(Set<NodeId> hiding) {
        mayLackWrites = true;
        progress.note("The file may lack writes, because nodes " + hiding
                + " do not reply or their hints are not delivered.");
    }

    /** The values of other formats are imported as new writes. */
    private void awaitDeletes() throws InterruptedException {
        if (format instanceof ExportEnd) {
            received = Retries.deletes(progress, keyspace);
            ReceivedDeletes deletes = received.orElse(ReceivedDeletes.ALL).assuming(false);
            if (deletes.linkedMillis() != Long.MAX_VALUE
                    && keyspace.records() instanceof ExportSource source
                    && source.isReceived()) {
                progress.note(
                        "The file may lack writes and deletes of another region, or a member is or was just down, so a later merge may be refused. Export again when kv:regions shows that the links have caught up, and kv:status that all members are up.");
            } else if (deletes.linkedMillis() == 0) {
                progress.note(
                        "A member is or was just down for an unknown time, so a merge of the file may be refused. An empty keyspace takes it. For a merge, export on a node that has not restarted since, or a quarter of an hour after kv:status shows all members up.");
            } else if (deletes.separatedMillis() != Long.MAX_VALUE) {
                progress.note(
                        "The keyspace has not caught up with a region since a detachment or a restore, so a merge may be refused in another keyspace, or here after a change of the links. An empty keyspace takes the file.");
            }
        }
    }

    /**
     * Continues an interrupted export on any node of its cluster. The file is as old as the first attempt: it may lack any later write or delete.
     *
     * @throws IllegalStateException if there is none, if its files are corrupt, or if it began in another cluster or before a truncation
     */
    public static Summary resume(Keyspace keyspace, Path file, FileFormat format, Progress progress)
            throws IOException, InterruptedException {
        Supplier<IllegalStateException> none = () -> new IllegalStateException(
                "There is no export of keyspace '" + keyspace.settings().name() + "' to " + file
                        + " in this format that can be continued. Start it again.");
        if (!Files.exists(Checkpoint.beside(file, PartialFile.SUFFIX))) {
            throw none.get();
        }
        Export work = new Export(keyspace, file, format, progress);
        try (PartialFile partial = new PartialFile(file, keyspace.records())) {
            partial.lock();
            Optional<List<String>> withoutDeletes = work.checkpoint.load(7);
            List<String> saved =
                    work.checkpoint.load(10).or(() -> withoutDeletes).orElseThrow(none);
            work.mustAwaitStandIns = true;
            return work.writeOrExplain(partial, work.restore(partial, saved));
        }
    }

    /**
     * Reads a whole file and checks all that its format can show. It changes nothing.
     *
     * @param keyspace any keyspace of any cluster, to decode records
     * @throws IOException if the file is incomplete or corrupt; the message names the place
     */
    public static Summary verify(Keyspace keyspace, Path file, FileFormat format, Progress progress)
            throws IOException, InterruptedException {
        try (InputStream in = RecordFile.open(file)) {
            FileFormat.Source source = format.read(in, keyspace.records());
            long keys = 0;
            for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
                Retries.checkInterrupt();
                keys += next.get().values().isEmpty() ? 0 : 1;
            }
            progress.at(keys, 1);
            source.notes().forEach(progress::note);
            return new Summary(
                    keys,
                    source.origin().stream()
                            .mapToLong(FileFormat.Origin::startMillis)
                            .findAny());
        }
    }

    private Summary writeOrExplain(PartialFile partial, Cursor from) throws IOException, InterruptedException {
        try {
            return write(partial, from);
        } catch (IOException e) {
            throw partial.explained(e);
        }
    }

    private Summary write(PartialFile partial, Cursor from) throws IOException, InterruptedException {
        for (Optional<Cursor> next = Optional.of(from); next.isPresent(); ) {
            Chunk<StoredRecord> page = page(next.get());
            continuity.check();
            format.write(partial.out(), page.items());
            keys += page.items().stream()
                    .filter(record -> !record.values().isEmpty())
                    .count();
            sample.add(page.items());
            next = page.next();
            if (!mayLackWrites && next.isPresent() && checkpoint.step()) {
                save(partial, next.get());
            }
            progress.at(keys, next.map(Cursor::position).orElse(1.0));
        }
        if (format instanceof ExportEnd exact) {
            exact.end(partial.out(), partial.checksum(), mayLackWrites ? Optional.of(ReceivedDeletes.NONE) : received);
        } else {
            format.end(partial.out(), partial.checksum());
        }
        partial.sync();
        checkpoint.delete();
        partial.publish();
        return new Summary(keys, OptionalLong.of(startMillis));
    }

    private Chunk<StoredRecord> page(Cursor cursor) throws InterruptedException {
        return Retries.call(progress, () -> {
            if (mustAwaitStandIns) {
                Retries.standInsOnce(keyspace, Duration.ZERO, this::onHiding);
                mustAwaitStandIns = false;
            }
            try {
                return Blocking.await(keyspace.records().readBeyondDoubt(cursor));
            } catch (UnavailableException silent) {
                if (mayLackWrites) {
                    return Blocking.await(keyspace.records().read(cursor));
                }
                mustAwaitStandIns = true;
                throw silent;
            } catch (GuaranteeNotMetException doubt) {
                if (!acceptsMissing) {
                    throw doubt;
                }
                noteDoubt();
                return Blocking.await(keyspace.records().read(cursor));
            }
        });
    }

    private void noteDoubt() {
        if (!hasMetDoubt) {
            progress.note("The file may lack writes, because a range is in doubt. See kv:repair --doubts.");
        }
        hasMetDoubt = true;
        mayLackWrites = true;
    }

    private void save(PartialFile partial, Cursor next) throws IOException {
        partial.sync();
        List<Object> values = new ArrayList<>(
                List.of(continuity.text(), partial.size(), partial.checksum(), startMillis, keys, next, sample.text()));
        received.ifPresent(deletes -> values.addAll(deletes.values()));
        checkpoint.save(values.toArray());
    }

    private Cursor restore(PartialFile partial, List<String> saved) throws IOException, InterruptedException {
        continuity.checkSaved(saved.get(0));
        partial.keep(Long.parseLong(saved.get(1)));
        if (partial.checksum() != Integer.parseInt(saved.get(2))) {
            throw new IllegalStateException("The partial file of the export is corrupt. Start it again.");
        }
        startMillis = Long.parseLong(saved.get(3));
        keys = Long.parseLong(saved.get(4));
        Cursor next = Cursor.parse(saved.get(5));
        sample.restore(saved.get(6));
        received = ReceivedDeletes.parse(saved.subList(7, saved.size()));
        if (!sample.survivesIn(keyspace, next, progress)) {
            throw new IllegalStateException(
                    "The first keys of the export have all been deleted or replaced, so the keyspace may have been truncated. Start it again.");
        }
        progress.note("Continued the export of " + Instant.ofEpochMilli(startMillis) + " after " + keys
                + " keys. The file may lack writes and deletes since that time.");
        return next;
    }
}
