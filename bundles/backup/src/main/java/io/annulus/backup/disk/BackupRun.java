package io.annulus.backup.disk;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.StoreClosedException;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.transfer.Progress;
import io.annulus.backup.BackupConfig;
import io.annulus.backup.BackupJob;
import io.annulus.backup.share.Task;
import io.annulus.internal.transfer.BackupSource;
import io.annulus.internal.transfer.ExportSource;
import io.annulus.internal.transfer.PurgeHistory;
import io.annulus.internal.transfer.ReceivedDeletes;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.runtime.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Leads one claimed backup, and reports the result to its job. Used by the thread that creates it. */
final class BackupRun {
    /** For a keyspace that is truncated again and again. */
    private static final int TRIES = 3;

    /** The whole backup waits so long for absent nodes and their hints, and as long again for other regions. */
    private static final int PATIENCE_SECONDS = 60;

    private static final int PAUSE_SECONDS = 2;

    /** A large ring gets more slices than the setting asks for, up to so many in all. */
    private static final int MOST_SLICES = 65_536;

    private final BlockingNode node;
    private final BackupConfig config;
    private final BackupDirectory directory;
    private final BackupJob job;
    private final SharedRun run;
    private final Progress idle;
    private final long startNanos;
    private final Map<String, KeyspaceExport> exports = new TreeMap<>();
    private int patience = PATIENCE_SECONDS;
    private long regionPatienceNanos = TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    private Path folder;
    private Journal journal;
    private Optional<Manifest> latest;

    BackupRun(BlockingNode node, BackupJob job, Progress progress) {
        this.node = node;
        this.job = job;
        config = node.parts().config();
        directory = new BackupDirectory(config.directory().orElseThrow());
        run = new SharedRun(node, progress, new SharedRun.Watch(job::step, job::check, job::isInterrupted));
        idle = run.idle();
        startNanos = node.parts().runtime().time().nanos();
    }

    BackupFolder run() throws IOException, InterruptedException {
        try {
            Manifest manifest = take();
            BackupFolder taken = publish(manifest);
            job.finish(Gaps.describe(manifest.gaps()));
            return taken;
        } catch (IOException | InterruptedException | RuntimeException e) {
            job.fail(BackupDirectory.reason(e).replace(directory.path() + "/", ""));
            if (!job.isInterrupted()) {
                freeSpaceAfter(e);
            }
            throw e;
        } finally {
            job.release();
        }
    }

    private Manifest take() throws IOException, InterruptedException {
        BackupVolume.of(directory, node.parts()).require();
        checkSeries();
        DataDisk.requireOutside(node.parts().settings().dataDirectory(), directory.path());
        List<Path> continued = directory.continuedBy(job.claim());
        directory.prune(job.claim(), retention(), continued);
        latest = directory.latestOf(job.claim());
        folder = directory.begin(job.claim());
        BackupAccess access = BackupAccess.of(config);
        access.apply(folder);
        access.update(Optional.of(job.claim().series()));
        journal = new Journal(folder, continued);
        exportAll();
        if (exports.values().stream().anyMatch(KeyspaceExport::mayBecomeComplete)) {
            reopenGaps();
            exportAll();
        }
        List<Manifest.Part> parts = new ArrayList<>();
        for (KeyspaceExport export : exports.values()) {
            parts.add(export.part(purgesAfter(export)));
        }
        return new Manifest(job.claim(), OptionalLong.of(job.previous()), parts);
    }

    private BackupFolder publish(Manifest manifest) throws IOException {
        job.check();
        checkSeries();
        BackupFolder taken = directory.publish(folder, manifest);
        BackupVolume.of(directory, node.parts()).record();
        directory.prune(job.claim(), retention(), List.of()).stream()
                .findFirst()
                .ifPresent(
                        name -> job.warn(
                                "Retention on " + job.claim().node().name() + " could not delete backup " + name
                                        + ", so the disk may fill up. See that node's log, and check the folder's permissions."));
        return taken;
    }

    private Retention retention() {
        return new Retention(config.keep(), config.schedule()::periodOf);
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

    /** Nothing finished is deleted after a failure. */
    private void freeSpaceAfter(Exception failure) {
        boolean isInterrupted = Thread.interrupted();
        try {
            directory.prune(job.claim(), Retention.ofAll(), List.of());
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A keyspace that is truncated before its export ends is exported again, and one that is dropped is left out. */
    private void exportAll() throws IOException, InterruptedException {
        for (int tries = 0; ; tries++) {
            Map<Task, Double> tasks = new LinkedHashMap<>();
            for (String name : job.keyspaces()) {
                for (ExportTask task : tasksOf(name)) {
                    tasks.put(
                            task.task(),
                            1.0 / (1L << task.range().bits()) / job.keyspaces().size());
                }
            }
            if (tasks.isEmpty()) {
                return;
            }
            if (tries == TRIES) {
                throw new IllegalStateException("A keyspace was truncated " + TRIES
                        + " times during its export; exclude in annulus.backup.cfg would leave it out.");
            }
            run.run(NodeTasks.BACKUP + job.claim().series() + " " + job.claim().startMillis(), tasks, this::collect);
        }
    }

    private List<ExportTask> tasksOf(String name) throws InterruptedException {
        KeyspaceExport known = exports.get(name);
        Generation generation = node.generation(name);
        if (known == null || !known.isWhole() && known.generation() != generation.epoch()) {
            exports.remove(name);
            if (generation.isDropped() || !begin(name, generation)) {
                return node.generation(name).isDropped() ? List.of() : tasksOf(name);
            }
        }
        return exports.get(name).tasks(job.claim(), journal, latest);
    }

    /** Returns false if the generation has ended meanwhile. */
    private boolean begin(String name, Generation generation) throws InterruptedException {
        try {
            Keyspace keyspace = node.keyspace(name, SliceExport.CONSUMER, idle);
            BackupSource source = keyspace.records().backupSource();
            PurgeHistory purges = node.retried(idle, source::purges);
            BackupSource.Hiding hiding = await(source, BackupSource.Hiding::isQuorum);
            History history = journal.begin(name, generation.epoch(), new History(purges, awaitDeletes(keyspace)));
            exports.put(name, new KeyspaceExport(keyspace, generation.epoch(), sliceBits(), history, hiding));
            return true;
        } catch (IllegalStateException | AnnulusException e) {
            if (e instanceof CancellationException || generation.equals(node.generation(name))) {
                throw e;
            }
            return false;
        }
    }

    private Optional<ReceivedDeletes> awaitDeletes(Keyspace keyspace) throws InterruptedException {
        TimeSource time = node.parts().runtime().time();
        long beganNanos = time.nanos();
        Optional<ReceivedDeletes> received =
                node.retried(idle, () -> ExportSource.deletesOf(keyspace, regionPatienceNanos > 0));
        regionPatienceNanos -= time.nanos() - beganNanos;
        return received;
    }

    /** Asks again while the answer is not good enough and patience is left. */
    private BackupSource.Hiding await(BackupSource source, Predicate<BackupSource.Hiding> isTooMany)
            throws InterruptedException {
        TimeSource time = node.parts().runtime().time();
        while (true) {
            long askedNanos = time.nanos();
            BackupSource.Hiding hiding =
                    node.retried(idle, () -> source.hiding(Duration.ofNanos(time.nanos() - startNanos)));
            if (patience <= 0 || !isTooMany.test(hiding)) {
                return hiding;
            }
            idle.pause(Duration.ofSeconds(PAUSE_SECONDS));
            patience -= (int) Math.max(PAUSE_SECONDS, TimeUnit.NANOSECONDS.toSeconds(time.nanos() - askedNanos));
        }
    }

    /** The owners of an arc may have been down only for a restart. */
    private void reopenGaps() throws InterruptedException {
        for (KeyspaceExport export : exports.values()) {
            if (export.mayBecomeComplete()
                    && export.generation() == node.generation(export.name()).epoch()) {
                BackupSource.Hiding hiding = await(export.source(), now -> now.isQuorum() || export.awaits(down()));
                export.reopenGaps(export.narrowest(hiding, down()), down());
            }
        }
    }

    private Set<String> down() {
        return node.parts().annulus().members().stream()
                .filter(view -> view.status() == MemberStatus.DOWN)
                .map(view -> view.member().node().name())
                .collect(Collectors.toSet());
    }

    /** The slices are a power of two, so that they match the Merkle trees, and enough for all owners. */
    private int sliceBits() {
        int owners = node.parts().current().map(Ring::owningMembers).orElse(1);
        int slices = Math.max(
                config.slices(),
                Math.min(owners, MOST_SLICES / 2 / job.keyspaces().size()));
        return Integer.SIZE - Integer.numberOfLeadingZeros(slices - 1);
    }

    private long collect(Task task, String text) throws IOException {
        if (text.equals(ExportTask.Outcome.VOID)) {
            return 0;
        }
        ExportTask export = ExportTask.parse(task);
        ExportTask.Outcome outcome = export.outcomeOf(text);
        Path written = directory.path().resolve(outcome.file());
        Path file = folder.resolve(outcome.slice().file());
        Files.deleteIfExists(file);
        if (written.getParent().equals(folder)) {
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        } else {
            BackupDirectory.linkOrCopy(written, file, () -> {});
        }
        outcome.slice().checkSize(folder);
        KeyspaceExport keyspace = exports.get(export.keyspace());
        if (outcome.gaps().isEmpty()) {
            journal.add(task.id(), outcome.slice());
        }
        keyspace.finish(export.index(), outcome);
        return outcome.slice().keys();
    }

    /** A keyspace that was dropped after its export stays in the backup. */
    private PurgeHistory purgesAfter(KeyspaceExport export) throws InterruptedException {
        try {
            return node.retried(idle, export.source()::purges);
        } catch (StoreClosedException e) {
            return PurgeHistory.unknown(node.nowMillis(), 0);
        }
    }
}
