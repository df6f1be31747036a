package io.annulus.itests.general;

import io.annulus.api.backup.BackupFolder;
import io.annulus.api.backup.Backups;
import io.annulus.backup.BackupConfig;
import io.annulus.spi.metadata.BackupClaim;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The finished backups of all clusters. Their lineages follow from what the operator did, and their order from the run, so that no check relies on the
 * product's series and numbers.
 */
final class Lineages {
    /** The life of one cluster between two restores. */
    record Lineage(String cluster, int restores) {
        static Lineage of(Region region) {
            return new Lineage(region.name, region.lineage);
        }
    }

    /**
     * An attempt as its node began it.
     *
     * @param tick orders the attempts
     */
    record Origin(BackupClaim claim, Lineage lineage, long tick, BackupConfig config) {
        Path folder() {
            return config.directory().orElseThrow().resolve(claim.name());
        }

        long period() {
            return config.schedule().periodOf(claim.startMillis());
        }
    }

    record Taken(Origin origin, long endTick, boolean isComplete, boolean hasKeys) {
        String name() {
            return origin.claim().name();
        }

        Path folder() {
            return origin.folder();
        }

        boolean exists() {
            return Files.exists(folder());
        }

        boolean isOf(Region region) {
            return origin.lineage().cluster().equals(region.name);
        }

        boolean follows(Taken other) {
            return origin.lineage().equals(other.origin.lineage()) && origin.tick() > other.origin.tick();
        }

        boolean isBeside(Taken other) {
            return folder().getParent().equals(other.folder().getParent());
        }

        @Override
        public String toString() {
            return name() + " of " + origin.lineage();
        }
    }

    private final Stage stage;
    private final List<Taken> taken = new ArrayList<>();
    private final Set<Taken> deleted = new HashSet<>();

    Lineages(Stage stage) {
        this.stage = stage;
    }

    /** In the order of their ends, also those that are deleted. */
    Stream<Taken> all() {
        return taken.stream();
    }

    Optional<Taken> named(String name) {
        return all().filter(one -> one.name().equals(name)).findAny();
    }

    /** Notes the end of an attempt and checks its retention. Returns its backup, if it has left one. */
    Optional<Taken> ended(Origin origin, Backups service) {
        Optional<Taken> result = Optional.empty();
        if (Files.exists(origin.folder())) {
            try {
                BackupFolder found = service.list(origin.folder()).get(0);
                boolean hasKeys = found.backup().orElseThrow().totalKeys() > 0;
                result = Optional.of(
                        new Taken(origin, stage.tick(), found.fault().isEmpty(), hasKeys));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        result.ifPresent(taken::add);
        stage.note("backup " + origin.claim().name() + " of " + origin.lineage()
                + result.map(one -> one.isComplete() ? " is complete" : " is incomplete")
                        .orElse(" has failed"));
        checkRetention();
        return result;
    }

    /** Only later backups of its own lineage and directory can displace a backup. */
    void checkRetention() {
        for (Taken one : taken) {
            if (one.exists() || !deleted.add(one)) {
                continue;
            }
            List<Taken> later = all().filter(other -> other.follows(one) && other.isBeside(one) && other.exists())
                    .toList();
            boolean isRepeated = !one.isComplete()
                    && later.stream()
                            .anyMatch(other ->
                                    other.origin().period() == one.origin().period());
            if (!isRepeated && later.size() < one.origin().config().keep()) {
                stage.violation(
                        "backup",
                        "retention deleted " + one + " after only " + later.size() + " later ones of its lineage");
            } else if (one.isComplete() && later.stream().noneMatch(Taken::isComplete)) {
                stage.violation("backup", "retention deleted " + one + ", the last complete one of its lineage");
            }
        }
    }

    /** Checks that a node reports only backups that have finished, and calls only complete ones good. */
    void checkReports(Backups service) {
        service.status()
                .lastGood()
                .filter(good -> named(good.name()).filter(Taken::isComplete).isEmpty())
                .ifPresent(good ->
                        stage.violation("backup", good + " is reported as good, but is incomplete or never finished"));
        service.status()
                .lastIncomplete()
                .filter(last ->
                        named(last.name()).filter(one -> !one.isComplete()).isEmpty())
                .ifPresent(last -> stage.violation(
                        "backup", last + " is reported as incomplete, but is complete or never finished"));
    }

    /**
     * Call it before a command that is given a directory. The result takes the name of the backup that the command has chosen. It may pass over only
     * backups without keys, and earlier ones of its lineage. That includes the last one that its node reports, which may be in another directory.
     * A report is half a second old, so a later backup of that lineage in this directory is judged in its place.
     */
    Consumer<String> expectChoice(Backups service) {
        long start = stage.tick();
        Optional<Taken> reported =
                service.status().lastIncomplete().or(service.status()::lastGood).flatMap(last -> named(last.name()));
        return name -> {
            Taken chosen = named(name).orElseThrow();
            List<Taken> here = all().filter(
                            other -> other.endTick() < start && other.isBeside(chosen) && other.exists())
                    .toList();
            Stream.concat(
                            reported.stream().filter(last -> here.stream().noneMatch(other -> other.follows(last))),
                            here.stream())
                    .filter(other -> other.hasKeys() && other != chosen && !chosen.follows(other))
                    .findFirst()
                    .ifPresent(other -> stage.violation(
                            "backup", "the choice by directory took " + chosen + " and passed over " + other));
        };
    }
}
