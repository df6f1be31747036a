package io.annulus.watch.metrics;

import java.util.List;

/** The cluster's backups, on nodes where they are configured. */
final class BackupMetrics {

    static final List<Metric> ALL = List.of(
            gauge(
                    "backup.age.seconds",
                    "Time since the last good backup began, or since the first was due if there is none."),
            gauge("backup.failed", "1 from a failed backup until the next good one."),
            gauge("backup.overdue", "1 if the last good backup is older than max.age."));

    private BackupMetrics() {}

    private static Metric gauge(String name, String help) {
        return Metric.gauge("annulus_" + name.replace('.', '_'), help, Metric.reported(name));
    }
}
