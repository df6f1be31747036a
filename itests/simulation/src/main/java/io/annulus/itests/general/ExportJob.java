package io.annulus.itests.general;

import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Progress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A backup job that always exports a keyspace to the same name, in any region. Its attempts fail or are killed, and later ones start again or resume.
 * Each finished file is judged as a read that began with the attempt that wrote its first byte.
 */
final class ExportJob {

    /**
     * @param millis as in the file, from which an import takes it
     * @param token the greatest fencing token at that time
     * @param isCertain false if the generation changed while the export identified it
     */
    record Start(Scan scan, long millis, long token, boolean isCertain) {}

    record Finished(Start start, List<StoredRecord> records) {}

    private final Stage stage;
    private final Registers registers;
    private final LeaseClients leases;

    /** The files that the last attempt has left. */
    private final Map<String, byte[]> files = new TreeMap<>();

    private Start start;
    private boolean wasRefused;
    private int attempts;

    ExportJob(Stage stage, Registers registers, LeaseClients leases) {
        this.stage = stage;
        this.registers = registers;
        this.leases = leases;
    }

    boolean isInterrupted() {
        return !files.isEmpty();
    }

    Optional<Finished> attempt(Call call, boolean mayFail) {
        try {
            Path directory = Files.createTempDirectory("annulus-export");
            try {
                for (Map.Entry<String, byte[]> file : files.entrySet()) {
                    Files.write(directory.resolve(file.getKey()), file.getValue());
                }
                return attempt(call, mayFail, directory.resolve("backup"));
            } finally {
                collect(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Optional<Finished> attempt(Call call, boolean mayFail, Path file) throws IOException, InterruptedException {
        boolean resumes = files.containsKey("backup.progress") && !wasRefused && stage.oneIn(2);
        wasRefused = false;
        // An operator whose attempts keep failing asks for less.
        boolean acceptsMissing = ++attempts % 3 == 0;
        ExportAttempt around = new ExportAttempt(call, mayFail, origin -> begin(call, origin), () -> start.scan());
        String what = "the " + (resumes ? "resumed" : "new") + " export of " + call.space() + " at " + call;
        long keys;
        try {
            keys = resumes
                    ? Export.resume(around.keyspace(), file, around, around).keys()
                    : acceptsMissing
                            ? Export.runAcceptingMissing(around.keyspace(), file, around, around)
                            : Export.run(around.keyspace(), file, around, around);
        } catch (ExportAttempt.Killed | ExportAttempt.DiskFull | IllegalStateException e) {
            wasRefused = e instanceof IllegalStateException;
            if (wasRefused && !e.toString().matches(".*(truncated|another cluster|There is no export).*")) {
                throw e;
            }
            stage.note(what + " ended with " + e.toString().replace(file.toString(), "FILE"));
            if (Files.deleteIfExists(file)) {
                stage.violation("export", what + " failed, but left a finished file");
            }
            return Optional.empty();
        }
        stage.note(what + " has " + keys + " keys");
        Call first = start.scan().first();
        if (!resumes && first != call
                || first.region() != call.region()
                || start.isCertain() && call.isCurrent() && first.generation() != call.generation()) {
            stage.violation("export", what + " continued the one at " + first);
        }
        if (Export.verify(call.keyspace(), file, FileFormat.EXACT, Progress.NONE)
                        .keys()
                != keys) {
            stage.violation("export", what + " reported " + keys + " keys, which its verification does not count");
        }
        List<StoredRecord> records = take(file, call);
        if (keys
                != records.stream().filter(record -> !record.values().isEmpty()).count()) {
            stage.violation("export", what + " reported " + keys + " keys, which its file does not have");
        }
        records.forEach(record -> start.scan()
                .add(
                        record.key(),
                        record.values().stream().map(StoredValue::bytes).toList()));
        if (resumes || !acceptsMissing || !around.hasWarned()) {
            start.scan().requireSloppyWrites();
        }
        start.scan().judge();
        return Optional.of(new Finished(start, records));
    }

    private void begin(Call call, FileFormat.Origin origin) {
        start = new Start(
                new Scan(call, "an export", registers),
                origin.startMillis(),
                leases.greatestToken(call.region()),
                call.isCurrent());
    }

    private static List<StoredRecord> take(Path file, Call call) throws IOException {
        FileFormat.Source source = FileFormat.EXACT.read(
                new ByteArrayInputStream(Files.readAllBytes(file)),
                call.keyspace().records());
        Files.delete(file);
        List<StoredRecord> records = new ArrayList<>();
        for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
            records.add(next.get());
        }
        return records;
    }

    private void collect(Path directory) throws IOException {
        files.clear();
        try (Stream<Path> left = Files.list(directory)) {
            for (Path file : left.toList()) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
