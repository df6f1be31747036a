package io.annulus.repair.backup;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.consensus.LeaseBreaks;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.BackupSeries;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the ring knows of the cluster's backups. Every kind of restore ends a series, so that retention spares the backups from before it.
 *
 * <p>The agreed value {@code backup} has a line for each component, after one with the time of the ring's last restore from snapshots.
 *
 * @param sinceMillis the start of the last good backup, or else of the first attempt
 * @param failures the number of failed attempts since the last good one
 * @param failure describes the last of those; otherwise a warning of the good one, or empty text
 */
record Series(Claim last, boolean isRunning, Optional<Claim> good, long sinceMillis, int failures, String failure) {
    static final String NAME = BackupSeries.NAME;

    private static final int MOST_FAILURE_CHARS = 600;

    static Optional<Series> of(AgreedValues agreed) {
        return agreed.get(NAME)
                .map(text -> text.split("\n", -1))
                .filter(lines -> Long.parseLong(lines[0]) == new LeaseBreaks(agreed).restoredMillis())
                .map(lines -> new Series(
                        Claim.parse(lines[1]),
                        Boolean.parseBoolean(lines[2]),
                        Optional.of(lines[3]).filter(line -> !line.isEmpty()).map(Claim::parse),
                        Long.parseLong(lines[4]),
                        Integer.parseInt(lines[5]),
                        lines[6]));
    }

    static Series first(long id, NodeId node, long nowMillis) {
        return new Series(
                new Claim(HexFormat.of().toHexDigits(id), 1, nowMillis, node),
                true,
                Optional.empty(),
                nowMillis,
                0,
                "");
    }

    AgreedValues addTo(AgreedValues agreed) {
        return agreed.with(
                NAME,
                Stream.of(
                                new LeaseBreaks(agreed).restoredMillis(),
                                last.text(),
                                isRunning,
                                good.map(Claim::text).orElse(""),
                                sinceMillis,
                                failures,
                                failure)
                        .map(String::valueOf)
                        .collect(Collectors.joining("\n")));
    }

    Optional<Claim> running() {
        return Optional.of(last).filter(any -> isRunning);
    }

    Series claimed(NodeId node, long nowMillis) {
        return new Series(
                new Claim(last.series(), last.number() + 1, nowMillis, node),
                true,
                good,
                sinceMillis,
                failures,
                failure);
    }

    /** A new series with the failures of this one. The last good backup is forgotten, because a rival's retention may have deleted it. */
    Series restarted(long id) {
        return new Series(
                new Claim(HexFormat.of().toHexDigits(id), 0, last.startMillis(), last.node()),
                false,
                Optional.empty(),
                sinceMillis,
                failures,
                failure);
    }

    Series succeeded(String warning) {
        return new Series(last, false, Optional.of(last), last.startMillis(), 0, warning);
    }

    Series failed(String why) {
        String text =
                ("Backup " + last.name() + " failed on " + last.node().name() + ". " + why).replaceAll("[^ -~]", "?");
        return new Series(
                last,
                false,
                good,
                sinceMillis,
                failures + 1,
                text.substring(0, Math.min(text.length(), MOST_FAILURE_CHARS)));
    }
}
