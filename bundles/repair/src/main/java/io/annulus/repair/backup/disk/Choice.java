package io.annulus.repair.backup.disk;

import io.annulus.api.backup.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the last backup of a directory, or refuses and lists the candidates. An empty cluster may already have added backups of its own, so only
 * series with keys count. It never falls back to an older backup by itself. Pure.
 */
record Choice(Path directory, long nowMillis) {

    /** @param previous as in its manifest */
    record Candidate(Path folder, Backup backup, OptionalLong previous) {
        static Candidate of(Path folder, Manifest manifest) {
            return new Candidate(folder, manifest.summary(), manifest.previous());
        }

        private long number() {
            return backup.number();
        }
    }

    Path among(List<Candidate> finished) throws IOException {
        Map<String, List<Candidate>> bySeries = finished.stream()
                .sorted(Comparator.comparingLong(Candidate::number).reversed())
                .collect(Collectors.groupingBy(found -> found.backup().series(), TreeMap::new, Collectors.toList()));
        List<Candidate> candidates = bySeries.values().stream()
                .filter(series ->
                        series.stream().anyMatch(found -> found.backup().totalKeys() > 0))
                .flatMap(series -> lastOf(series).stream())
                .sorted(Comparator.comparingLong(found -> -found.backup().startMillis()))
                .toList();
        if (candidates.isEmpty()) {
            throw new IOException(
                    directory
                            + " has no finished backup with keys. Check the path on this node, or name the folder of a backup.");
        }
        if (candidates.size() > 1) {
            throw new IOException(directory
                    + " has backups of several clusters, or from before and after a restore, clone or rollback. Name one of these folders:"
                    + candidates.stream().map(found -> "\n  " + describe(found)).collect(Collectors.joining()));
        }
        return candidates.get(0).folder();
    }

    /** How long ago a backup began, as the end of a sentence. */
    String age(Backup backup) {
        Duration age = Duration.ofMillis(nowMillis - backup.startMillis());
        if (age.toMinutes() < 0) {
            return "dated in the future";
        }
        String minutes = age.toMinutesPart() + " min old";
        return age.toDays() > 0
                ? age.toDays() + " d " + age.toHoursPart() + " h old"
                : age.toHours() > 0 ? age.toHours() + " h " + minutes : minutes;
    }

    private String describe(Candidate found) {
        return found.folder() + " (" + found.backup().totalKeys() + " keys, taken by "
                + found.backup().node() + ", " + age(found.backup()) + ")";
    }

    /**
     * The backup with the highest number, and any that began later without being its ancestor. Those were taken after a rollback of all machines, with
     * local directories. Clocks alone prove nothing, because they may have been set back.
     */
    private static List<Candidate> lastOf(List<Candidate> series) {
        Candidate highest = series.get(0);
        List<Candidate> last = new ArrayList<>(List.of(highest));
        OptionalLong ancestor = highest.previous();
        for (Candidate other : series.subList(1, series.size())) {
            boolean isOnlyOne = series.stream()
                    .filter(found -> found.number() == other.number())
                    .allMatch(found -> found.backup().equals(other.backup()));
            if (isOnlyOne && (ancestor.isEmpty() || ancestor.getAsLong() == other.number())) {
                ancestor = other.previous();
            } else if (other.backup().startMillis() > highest.backup().startMillis()
                    || other.number() == highest.number() && !other.backup().equals(highest.backup())) {
                last.add(other);
            }
        }
        return last;
    }
}
