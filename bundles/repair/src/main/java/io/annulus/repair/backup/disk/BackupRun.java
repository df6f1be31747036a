package io.annulus.repair.backup.disk;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.StoreClosedException;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.transfer.Progress;
import io.annulus.api.transfer.SlicedExport;
import io.annulus.repair.backup.BackupConfig;
import io.annulus.repair.backup.BackupJob;
import io.annulus.spi.ring.Generation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes one claimed backup, and reports the result to its job. Used by the thread that creates it. */
final class BackupRun {
    private static final int TRIES = 3;

    /** Twice the default of {@code reserve.bytes}, below which the node rejects writes. */
    private static final long DATA_RESERVE_BYTES = 1L << 30;

    private final BlockingNode node;
    private final BackupConfig config;
    private final BackupDirectory directory;
    private final BackupJob job;
    private final SliceThreads threads;
    private Optional<FileStore> dataDisk = Optional.empty();
    private Path folder;

    BackupRun(BlockingNode node, BackupJob job, Progress progress) {
        this.node = node;
        this.job = job;
        config = node.parts().config();
        directory = new BackupDirectory(config.directory().orElseThrow());
        threads = new SliceThreads(config.parallelSlices(), progress, job::step);
    }

    BackupFolder run() throws IOException, InterruptedException {
        try {
            BackupFolder taken = take();
            job.succeed();
            return taken;
        } catch (IOException | InterruptedException | RuntimeException e) {
            job.fail(BackupDirectory.reason(e).replace(directory.path() + "/", ""));
            freeSpaceAfter(e);
            throw e;
        } finally {
            job.release();
        }
    }

    private BackupFolder take() throws IOException, InterruptedException {
        checkSeries();
        directory.prune(job.claim(), config.keep());
        checkPlace();
        folder = directory.begin(job.claim());
        List<Manifest.Part> parts = new ArrayList<>();
        for (String keyspace : job.keyspaces()) {
            exportUnlessDropped(keyspace).ifPresent(parts::add);
        }
        job.step();
        checkSeries();
        BackupFolder taken = directory.publish(folder, new Manifest(job.claim(), parts));
        directory.prune(job.claim(), config.keep()).stream()
                .findFirst()
                .ifPresent(
                        name -> job.warn(
                                "Retention on " + job.claim().node().name() + " could not delete backup " + name
                                        + ", so the disk may fill up. See that node's log, and check the folder's permissions."));
        return taken;
    }

    private void checkSeries() throws IOException {
        Optional<String> rival = directory.rivalOf(job.claim());
        if (rival.isPresent()) {
            job.endSeries();
            throw new IOException("The directory already has backup " + rival.get()
                    + ", so another node has taken over, or the cluster was rolled back or copied."
                    + " Retry, and give a copied cluster a path of its own.");
        }
    }

    private void checkPlace() throws IOException {
        Path data = node.parts().settings().dataDirectory();
        if (Files.isDirectory(data)) {
            if (directory.path().toRealPath().startsWith(data.toRealPath())) {
                throw new IOException(directory.path()
                        + " is inside the data directory, and would be lost with it. Set another path.");
            }
            dataDisk = Optional.of(Files.getFileStore(data)).filter(Files.getFileStore(directory.path())::equals);
        }
    }

    /** Nothing finished is deleted after a failure. */
    private void freeSpaceAfter(Exception failure) {
        boolean isInterrupted = Thread.interrupted();
        try {
            directory.prune(job.claim(), Integer.MAX_VALUE);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A keyspace that is truncated or reopened meanwhile is exported again. */
    private Optional<Manifest.Part> exportUnlessDropped(String keyspace) throws IOException, InterruptedException {
        for (int tries = 1; !node.generation(keyspace).isDropped(); tries++) {
            Generation generation = node.generation(keyspace);
            try {
                return Optional.of(export(keyspace));
            } catch (IllegalStateException | AnnulusException e) {
                if (tries == TRIES
                        || generation.equals(node.generation(keyspace)) && !(e instanceof StoreClosedException)) {
                    throw e instanceof AnnulusException
                            ? new IllegalStateException(
                                    "Keyspace '" + keyspace
                                            + "' cannot be exported; exclude in annulus.backup.cfg would leave it out. "
                                            + e.getMessage(),
                                    e)
                            : e;
                }
            }
            for (int index = 0; index < config.slices(); index++) {
                Files.deleteIfExists(folder.resolve(Slice.fileOf(keyspace, index)));
                Files.deleteIfExists(folder.resolve(Slice.fileOf(keyspace, index) + ".partial"));
            }
            threads.part(0).pause(Duration.ofSeconds(1));
        }
        return Optional.empty();
    }

    private Manifest.Part export(String name) throws IOException, InterruptedException {
        Keyspace keyspace = node.keyspace(name, threads.part(0));
        SlicedExport export = SlicedExport.begin(keyspace, threads.part(0));
        Map<String, String> settings = keyspace.records().configuration();
        Slice[] slices = new Slice[config.slices()];
        threads.run(
                0, slices.length, index -> 1.0 / slices.length / job.keyspaces().size(), (index, progress) -> {
                    Path file = folder.resolve(Slice.fileOf(name, index));
                    export.write(
                            Cursor.slice(index, slices.length),
                            file,
                            node.around().format(),
                            job.claim().startMillis(),
                            ofSlice(index, progress));
                    slices[index] = Slice.readBack(file, keyspace.records(), threads::check);
                });
        return new Manifest.Part(name, settings, List.of(slices));
    }

    private Progress ofSlice(int index, Progress progress) {
        return new Progress() {
            @Override
            public void at(long keys, double position) {
                dataDisk.ifPresent(BackupRun.this::checkReserve);
                progress.at(keys, Math.min(1, position * config.slices() - index));
            }

            @Override
            public void pause(Duration time) throws InterruptedException {
                progress.pause(time);
            }
        };
    }

    private void checkReserve(FileStore disk) {
        try {
            if (disk.getUsableSpace() < DATA_RESERVE_BYTES) {
                throw new IllegalStateException(
                        directory.path()
                                + " shares its disk with the node's data, and less than 1 GiB is free. Free space, lower keep, or use another disk.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
