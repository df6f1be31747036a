package io.annulus.repair.backup.disk;

import io.annulus.api.AnnulusException;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.backup.Backups;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.transfer.Progress;
import io.annulus.repair.backup.BackupEnvironment;
import io.annulus.repair.backup.BackupJob;
import io.annulus.repair.backup.BackupScheduler;
import io.annulus.repair.backup.Claim;
import io.annulus.repair.backup.RestoreMark;
import io.annulus.spi.ring.AgreedValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The backups of one node, in Karaf and embedded. {@link #start} and {@link #close} run on the event loop, and all else on other threads. */
public final class NodeBackups implements Backups {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBackups.class);
    private static final long STOP_MILLIS = 10_000;

    private final BlockingNode node;
    private final BackupScheduler scheduler;
    private Cancellable metering = () -> {};
    private Cancellable reporting = () -> {};

    /** Written on the event loop and read by other threads, as is the next. */
    private volatile Optional<Thread> scheduled = Optional.empty();

    private volatile boolean isClosed;

    public NodeBackups(BackupEnvironment environment, Surroundings around) {
        node = new BlockingNode(environment, around);
        scheduler = new BackupScheduler(
                environment, job -> scheduled = Optional.of(around.start(job, () -> takeScheduled(job))));
    }

    public void start() {
        scheduler.start();
        reporting =
                node.parts().runtime().problems().add(() -> scheduler.health().problems());
        metering = node.parts().runtime().problems().addMetrics(() -> scheduler
                .health()
                .figures());
    }

    public void close() {
        isClosed = true;
        reporting.cancel();
        metering.cancel();
        scheduler.close();
    }

    /** Waits briefly for the threads of a scheduled backup, after {@link #close}. */
    public void awaitEnd() {
        scheduled.ifPresent(thread -> {
            try {
                thread.join(STOP_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public BackupStatus status() {
        return scheduler.health().status();
    }

    @Override
    public BackupFolder create(Progress progress) throws IOException, InterruptedException {
        CompletableFuture<BackupJob> claimed = new CompletableFuture<>();
        try {
            node.parts()
                    .runtime()
                    .loop()
                    .execute(
                            () -> scheduler.claimNow(Completion.of(claimed::complete, claimed::completeExceptionally)));
            BackupFolder taken = take(node.around().await(node.parts().runtime().loop(), claimed), progress);
            refresh();
            return taken;
        } finally {
            // The claim may arrive after the wait for it has ended.
            claimed.thenAccept(BackupJob::release);
        }
    }

    private void takeScheduled(BackupJob job) {
        try {
            take(job, node.around().progress());
        } catch (IOException | IllegalStateException | AnnulusException e) {
            LOG.warn(
                    "Backup {} failed, and will be tried again: {}", job.claim().name(), BackupDirectory.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private BackupFolder take(BackupJob job, Progress progress) throws IOException, InterruptedException {
        LOG.info("Backup {} has begun.", job.claim().name());
        BackupFolder taken = new BackupRun(node, job, progress).run();
        LOG.info("Backup {} has finished.", taken.path());
        return taken;
    }

    @Override
    public List<BackupFolder> list(Path directory) throws IOException {
        return new BackupDirectory(directory).list();
    }

    @Override
    public BackupFolder verify(Path path, Progress progress) throws IOException, InterruptedException {
        Path folder = choose(path);
        return verified(folder, Set.of(), progress).in(folder);
    }

    @Override
    public BackupFolder restore(Path path, Set<String> keyspaces, Progress progress)
            throws IOException, InterruptedException {
        Path folder = choose(path);
        Manifest manifest = verified(folder, keyspaces, progress);
        progress.note("Verified " + folder + ".");
        new RestoreRun(node, folder, manifest, progress, this::checkOpen).run();
        refresh();
        return manifest.in(folder);
    }

    @Override
    public void abandonRestore() {
        node.vote(agreed -> {
            Set<String> marked = RestoreMark.allOf(agreed).keySet();
            if (marked.isEmpty()) {
                throw new IllegalStateException("There is no unfinished restore. Nothing was changed.");
            }
            return RestoreMark.without(agreed, marked);
        });
        refresh();
    }

    /** With local directories, another node may have a later backup. */
    private Path choose(Path path) throws IOException {
        Path folder = new BackupDirectory(path).choose();
        Claim found = Manifest.read(folder).claim();
        Optional<Claim> later = Claim.lastGood(
                        AgreedValues.of(node.parts().rings().state()))
                .filter(good -> good.series().equals(found.series()) && good.number() > found.number());
        if (later.isPresent() && !folder.equals(path)) {
            throw new IllegalStateException(
                    path + " lacks the last good backup, " + later.get().name() + ". Run the command on "
                            + later.get().node().name() + ", or name the older " + folder + ".");
        }
        return folder;
    }

    private Manifest verified(Path folder, Set<String> keyspaces, Progress progress)
            throws IOException, InterruptedException {
        Manifest manifest = Manifest.read(folder).only(keyspaces);
        List<Slice> slices = manifest.slices();
        double bytes = manifest.summary().bytes();
        new SliceThreads(node.parts().config().parallelSlices(), progress, this::checkOpen)
                .run(0, slices.size(), index -> slices.get(index).bytes() / bytes, (index, own) -> slices.get(index)
                        .verify(folder, own));
        return manifest;
    }

    private void refresh() {
        node.onLoop(done -> scheduler.refresh(() -> done.onResult(true)));
    }

    private void checkOpen() {
        if (isClosed) {
            throw new CancellationException("The node stopped, or its configuration changed. Run the command again.");
        }
    }
}
