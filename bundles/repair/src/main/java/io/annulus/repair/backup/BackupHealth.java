package io.annulus.repair.backup;

import io.annulus.api.admin.Problem;
import io.annulus.api.backup.BackupStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The problems and metrics of backups at one moment.
 *
 * @param obstacle why this node cannot begin one
 */
public record BackupHealth(BackupStatus status, Optional<String> obstacle, Optional<String> warning) {

    static String unfinished(String backup) {
        return "The restore of backup " + backup + " has not finished, so keys are missing and no backups are taken."
                + " If it was interrupted, run kv:backup restore again, or kv:backup abandon.";
    }

    public List<Problem> problems() {
        return status
                .restoring()
                .map(BackupHealth::unfinished)
                .or(() -> status.directory().flatMap(any -> fault()))
                .map(message -> Problem.degraded(Problem.BACKUP, message))
                .stream()
                .toList();
    }

    public Map<String, Long> figures() {
        return status.directory().isEmpty()
                ? Map.of()
                : Map.of(
                        "backup.age.seconds", status.ageMillis() / 1_000,
                        "backup.failed", status.failure().isPresent() ? 1L : 0L,
                        "backup.overdue", status.isOverdue() ? 1L : 0L);
    }

    private Optional<String> fault() {
        String good = status.lastGood()
                .map(last -> "The last good backup began at " + Instant.ofEpochMilli(last.startMillis()) + ".")
                .orElse("The cluster has no good backup.");
        return status.failure()
                .or(() -> Optional.of("A backup is overdue. "
                                + obstacle.orElse("See kv:backup status, and check the clocks and max.age."))
                        .filter(any -> status.isOverdue()))
                .or(() -> warning)
                .map(fault -> fault + " " + good);
    }
}
