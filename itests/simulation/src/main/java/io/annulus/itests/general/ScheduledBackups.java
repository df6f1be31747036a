package io.annulus.itests.general;

import io.annulus.api.bulk.StoredValue;
import io.annulus.repair.backup.BackupJob;
import io.annulus.repair.backup.Claim;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.spi.ring.Generation;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Backups that the nodes take by themselves through all faults and steps of the operator, into one directory for all regions or one for each node.
 * Each finished backup is judged as an export, and the last is restored in the end.
 */
final class ScheduledBackups implements AutoCloseable {
    private record Taken(Claim claim, Path folder) {}

    private final Stage stage;
    private final BackupNodes nodes;
    private final SimulatedRandom random;
    private final int keep;
    private final List<Taken> taken = new ArrayList<>();
    private Optional<Path> root = Optional.empty();
    private boolean disksFail = true;

    ScheduledBackups(Stage stage, BackupNodes nodes) {
        this.stage = stage;
        this.nodes = nodes;
        random = new SimulatedRandom(stage.plan.seed()).fork("backups");
        keep = 1 + random.nextInt(2);
    }

    void begin(Registers registers) throws IOException {
        if (!stage.plan.has(Ingredient.BACKUPS)) {
            return;
        }
        root = Optional.of(Files.createTempDirectory("annulus-backups"));
        boolean isShared = random.nextInt(3) > 0;
        long everyMillis = random.between(10_000, 20_000);
        for (Region region : stage.regions) {
            for (SimulatedAnnulus node : region.nodes) {
                Path directory = Files.createDirectories(
                        root.get().resolve(isShared ? "all" : Region.idOf(node).name()));
                nodes.add(
                        node,
                        BackupNodes.config(Optional.of(directory), everyMillis, keep),
                        new Runner(region, node, directory, registers));
            }
        }
    }

    void endFaults() {
        disksFail = false;
    }

    /** The nodes that know of no good backup yet. */
    List<String> missing() {
        return stage.regions.stream()
                .flatMap(Region::serving)
                .filter(node -> nodes.of(node)
                        .filter(service -> service.status().lastGood().isEmpty())
                        .isPresent())
                .map(node -> node.node() + " knows of no good backup")
                .toList();
    }

    void finish() {
        checkFolders();
        for (Taken last : taken.subList(Math.max(0, taken.size() - 1), taken.size())) {
            RestoreTrial.run(random, last.folder(), stage.expiries.mostElapsed())
                    .ifPresent(fault -> stage.violation("backup", fault));
        }
    }

    @Override
    public void close() throws IOException {
        nodes.close();
        if (root.isPresent()) {
            try (Stream<Path> all = Files.walk(root.get())) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private void checkFolders() {
        for (Taken one : taken) {
            long later = taken.stream()
                    .filter(other -> other != one
                            && other.folder().getParent().equals(one.folder().getParent())
                            && other.claim().series().equals(one.claim().series())
                            && other.claim().number() >= one.claim().number())
                    .count();
            if (later < keep && !Files.exists(one.folder())) {
                stage.violation("backup", one.claim().name() + " was deleted after only " + later + " later ones");
            }
        }
        stage.regions.stream()
                .flatMap(Region::serving)
                .flatMap(node -> nodes.of(node).stream())
                .flatMap(service -> service.status().lastGood().stream())
                .filter(good ->
                        taken.stream().noneMatch(one -> one.claim().name().equals(good.name())))
                .forEach(good -> stage.violation("backup", good + " is reported as good, but never finished"));
    }

    private final class Runner implements BackupNodes.Observer {
        private final Region region;
        private final SimulatedAnnulus node;
        private final Path directory;
        private final Registers registers;
        private final Map<String, Scan> scans = new TreeMap<>();

        Runner(Region region, SimulatedAnnulus node, Path directory, Registers registers) {
            this.region = region;
            this.node = node;
            this.directory = directory;
            this.registers = registers;
        }

        @Override
        public void run(BackupJob job, Runnable backup) {
            String name = job.claim().name();
            stage.note(node.node() + " begins backup " + name);
            scans.clear();
            stage.spaces.stream()
                    .filter(space -> !Generation.of(Region.ringOf(node).agreed(), space.keyspace)
                            .isDropped())
                    .flatMap(space -> Call.at(stage, region, node, space).stream())
                    .forEach(call -> scans.put(call.space().keyspace, new Scan(call, "backup " + name, registers)));
            backup.run();
            Path folder = directory.resolve(name);
            stage.note("backup " + name + (Files.exists(folder) ? " has finished" : " has failed"));
            if (Files.exists(folder)) {
                taken.add(new Taken(job.claim(), folder));
                scans.forEach((keyspace, scan) -> judge(folder, keyspace, scan));
                stage.met.add(Ingredient.BACKUPS);
            }
            checkFolders();
        }

        @Override
        public void called(String keyspace, String method) {
            Optional.ofNullable(scans.get(keyspace)).ifPresent(scan -> scan.page(scan.first()));
        }

        @Override
        public void writing() throws IOException {
            if (disksFail) {
                Coroutine.pause(Duration.ofMillis(random.between(0, 1_000)));
                if (random.nextInt(25) == 0) {
                    throw new IOException("No space left on device");
                }
            }
        }

        private void judge(Path folder, String keyspace, Scan scan) {
            RestoreTrial.recordsIn(folder, keyspace, scan.first().keyspace().records())
                    .forEach(record -> scan.add(
                            record.key(),
                            record.values().stream().map(StoredValue::bytes).toList()));
            scan.requireSloppyWrites();
            scan.judge();
        }
    }
}
