package io.annulus.itests.backup;

import io.annulus.api.Annulus;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.backup.Backups;
import io.annulus.api.transfer.Progress;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import io.annulus.spi.health.Blocking;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** Three embedded nodes take backups, and two Karaf nodes restore them. The script provides the working directory, and ends all processes. */
public final class BackupProof {
    private static final Path BACKUPS = Path.of("backups").toAbsolutePath();

    private final long startNanos = System.nanoTime();
    private final Map<String, Process> nodes = new TreeMap<>();
    private final Writes writes = new Writes();
    private final Set<String> verified = new TreeSet<>();

    private BackupProof() {}

    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        BackupProof proof = new BackupProof();
        proof.restore(proof.backUp());
        System.exit(0);
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    private BackupStatus.Attempt backUp() throws Exception {
        for (int number = 1; number <= 3; number++) {
            nodes.put("old" + number, SourceNode.start(number));
        }
        try (AnnulusNode client = Annulus.start(client("writer").withSeeds(SourceNode.SEEDS))) {
            client.awaitServing(60);
            client.awaitMembersUp(4, 60);
            Writes.MODES.forEach(mode -> Blocking.await(client.annulus().createKeyspace(mode, Map.of("mode", mode))));
            await("the keyspaces", () -> client.annulus().keyspaces().size() == 4);
            writes.load(client);
            ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
            ScheduledFuture<?> writing =
                    writer.scheduleWithFixedDelay(() -> writes.round(client), 0, 20, TimeUnit.MILLISECONDS);
            Backups backups = client.backups();
            awaitGood(backups);
            fillDisk(backups);
            killRunner(backups);
            BackupStatus.Attempt last = awaitGood(backups);
            require(!writing.isDone(), "the writer has stopped");
            writer.shutdown();
            for (Process node : nodes.values()) {
                node.destroyForcibly().waitFor();
            }
            run("rm", "-r", "source");
            say("Destroyed the cluster. All " + verified.size()
                    + " backups that it reported as good passed verification.");
            return last;
        }
    }

    private void fillDisk(Backups backups) throws Exception {
        Path filler = Files.createFile(BACKUPS.resolve("filler"));
        await("a full disk", () -> {
            // Retention may free space meanwhile. What is left holds only part of a backup.
            while (Files.getFileStore(BACKUPS).getUsableSpace() > 3 << 20) {
                Files.write(filler, new byte[1 << 18], StandardOpenOption.APPEND);
            }
            return status(backups).failure().orElse("").contains("No space left");
        });
        say(status(backups).failure().orElseThrow());
        backups.verify(BACKUPS.resolve(status(backups).lastGood().orElseThrow().name()), Progress.NONE);
        Files.delete(filler);
        awaitGood(backups);
    }

    private void killRunner(Backups backups) throws Exception {
        AtomicReference<String> name = new AtomicReference<>();
        await("a backup with its first slice", () -> {
            backups.list(BACKUPS).stream()
                    .map(BackupFolder::path)
                    .filter(folder ->
                            folder.toString().endsWith(".partial") && Files.exists(folder.resolve("causal.0.annulus")))
                    .forEach(folder -> name.set(folder.getFileName().toString().replace(".partial", "")));
            return name.get() != null;
        });
        for (String node : nodes.keySet()) {
            if (Files.readString(Path.of(node + ".log")).contains(name.get() + " has begun")) {
                nodes.get(node).destroyForcibly().waitFor();
                say("Killed " + node + " during " + name.get() + ".");
            }
        }
        await("the failure", () -> status(backups).failure().orElse("").contains(name.get()));
        say(status(backups).failure().orElseThrow());
        require(!Files.exists(BACKUPS.resolve(name.get())), "the killed backup has finished");
    }

    private BackupStatus.Attempt awaitGood(Backups backups) throws Exception {
        long now = System.currentTimeMillis();
        await("a good backup", () -> status(backups)
                .lastGood()
                .filter(good -> good.startMillis() > now)
                .isPresent());
        BackupStatus.Attempt good = status(backups).lastGood().orElseThrow();
        say(good.node() + " took " + good.name() + ".");
        return good;
    }

    /** Verifies each backup that is reported as good. */
    private BackupStatus status(Backups backups) throws Exception {
        BackupStatus status = backups.status();
        if (status.lastGood().filter(good -> verified.add(good.name())).isPresent()) {
            backups.verify(BACKUPS.resolve(status.lastGood().get().name()), Progress.NONE);
        }
        return status;
    }

    private void restore(BackupStatus.Attempt last) throws Exception {
        run(
                "env",
                "ANNULUS_REDIS_PORT=0",
                "ANNULUS_BACKUP_PATH=backups",
                "ANNULUS_BACKUP_EVERY=10s",
                "ANNULUS_BACKUP_KEEP=1",
                "./annulus",
                "cluster",
                "2");
        try (AnnulusNode client = Annulus.start(
                client("reader").withSeeds("127.0.0.1:7800").withClusterKey(Path.of(".annulus/annulus.key")))) {
            client.awaitServing(60);
            await(
                    "a backup of the empty cluster",
                    () -> status(client.backups()).lastGood().isPresent());
            say("The new cluster has backed itself up to the same directory, with keep = 1.");
            run("./annulus", "exec", "2", "kv:backup restore");
            await("the keyspaces", () -> client.annulus().keyspaces().size() == 4);
            say("None of these acknowledged writes is missing: " + writes.check(client, last.startMillis()));
            awaitGood(client.backups());
            run(
                    "./annulus",
                    "exec",
                    "1",
                    "kv:backup list ~/backups; kv:backup verify backups/" + last.name() + "; kv:export out.annulus");
            require(Files.exists(Path.of("out.annulus")), "a relative path did not start at the checkout");
            say("Passed.");
        }
    }

    private static AnnulusConfig client(String name) {
        return AnnulusConfig.in(Path.of(name)).withName(name).withAddress("127.0.0.1", 7710);
    }

    private static void run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("HOME", BACKUPS.getParent().toString());
        require(builder.start().waitFor() == 0, List.of(command) + " failed");
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
                !condition.call();
                LockSupport.parkNanos(20_000_000)) {
            require(System.nanoTime() < end, "waited in vain for " + what);
        }
    }

    private void say(String text) {
        System.out.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " s: " + text);
    }
}
