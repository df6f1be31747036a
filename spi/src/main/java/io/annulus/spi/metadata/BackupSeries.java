package io.annulus.spi.metadata;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.metadata.MetadataKey.Restarts;
import io.annulus.spi.metadata.TextCodec.Fields;
import io.annulus.spi.ring.AgreedValues;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * What the ring knows of the cluster's backups. Every kind of restore or clone, and an empty start, ends a series, so that retention spares the backups from before it.
 *
 * <p>The agreed value {@code backup} has a line for each component, after one with the time of the ring's last restore from snapshots. Format 9 ends with the
 * failure.
 *
 * @param sinceMillis the start of the last good backup, or else of the first attempt
 * @param failures the number of attempts since the last good one that failed or were incomplete
 * @param failure describes the last of those; otherwise a warning of the good one, or empty text
 * @param incomplete the last incomplete backup since the good one
 * @param isInterrupted whether the last attempt ended with its node, so that the next may continue it
 * @param maxAgeMillis that of the last attempt's node, for the nodes without a path; 0 if it is not known
 */
public record BackupSeries(
        BackupClaim last,
        boolean isRunning,
        Optional<BackupClaim> good,
        long sinceMillis,
        int failures,
        String failure,
        Optional<BackupClaim> incomplete,
        boolean isInterrupted,
        long maxAgeMillis,
        BackupPlace place) {
    /** A series with the time of the ring's last restore from snapshots before it. */
    public record Stored(long restoredMillis, BackupSeries series) {}

    public static final MetadataKey<Stored> KEY = new MetadataKey<>(
            "backup",
            TextCodec.fields('\n', BackupSeries::read, stored -> stored.series.lines(stored.restoredMillis)),
            Restarts.NOTHING);

    private static final int MOST_FAILURE_CHARS = 600;

    public static Optional<BackupSeries> of(AgreedValues agreed) {
        return KEY.get(agreed)
                .filter(stored -> stored.restoredMillis == new RingHistory(agreed).restoredMillis())
                .map(Stored::series);
    }

    private static Stored read(Fields in) {
        long restoredMillis = in.nextLong();
        BackupSeries series = new BackupSeries(
                BackupClaim.parse(in.next()),
                in.nextBoolean(),
                claimOf(in.next()),
                in.nextLong(),
                in.nextInt(),
                in.next(),
                in.hasNext() ? claimOf(in.next()) : Optional.empty(),
                in.hasNext() && in.nextBoolean(),
                in.hasNext() ? in.nextLong() : 0,
                in.hasNext() ? BackupPlace.parse(in.next()) : BackupPlace.UNKNOWN);
        return new Stored(restoredMillis, series);
    }

    private List<?> lines(long restoredMillis) {
        return List.of(
                restoredMillis,
                last.text(),
                isRunning,
                good.map(BackupClaim::text).orElse(""),
                sinceMillis,
                failures,
                failure,
                incomplete.map(BackupClaim::text).orElse(""),
                isInterrupted,
                maxAgeMillis,
                place.text());
    }

    private static Optional<BackupClaim> claimOf(String line) {
        return Optional.of(line).filter(text -> !text.isEmpty()).map(BackupClaim::parse);
    }

    /** A series without an attempt. */
    public static BackupSeries empty(long id, NodeId node, long nowMillis) {
        BackupClaim none = new BackupClaim(HexFormat.of().toHexDigits(id), 0, nowMillis, node);
        return new BackupSeries(
                none, false, Optional.empty(), nowMillis, 0, "", Optional.empty(), false, 0, BackupPlace.UNKNOWN);
    }

    public AgreedValues addTo(AgreedValues agreed) {
        return KEY.with(agreed, new Stored(new RingHistory(agreed).restoredMillis(), this));
    }

    public Optional<BackupClaim> running() {
        return Optional.of(last).filter(any -> isRunning);
    }

    /** The last backup that has finished, complete or not. */
    public Optional<BackupClaim> finished() {
        return incomplete.or(() -> good);
    }

    /** Whether the last attempt has left no backup. */
    public boolean hasFailed() {
        return failures > 0 && !incomplete.equals(Optional.of(last));
    }

    public BackupSeries claimed(NodeId node, long startMillis, long ownMaxAgeMillis, BackupPlace here) {
        BackupClaim next = new BackupClaim(last.series(), last.number() + 1, startMillis, node);
        return new BackupSeries(
                next, true, good, sinceMillis, failures, failure, incomplete, false, ownMaxAgeMillis, here);
    }

    public BackupSeries withCopy(NodeId voter) {
        return new BackupSeries(
                last,
                isRunning,
                good,
                sinceMillis,
                failures,
                failure,
                incomplete,
                isInterrupted,
                maxAgeMillis,
                place.withCopy(voter));
    }

    /** A new series with the failures of this one. The last good backup is forgotten, because a rival's retention may have deleted it. */
    public BackupSeries restarted(long id) {
        BackupClaim none = new BackupClaim(HexFormat.of().toHexDigits(id), 0, last.startMillis(), last.node());
        return new BackupSeries(
                none,
                false,
                Optional.empty(),
                sinceMillis,
                failures,
                failure,
                Optional.empty(),
                false,
                maxAgeMillis,
                place);
    }

    public BackupSeries succeeded(String warning) {
        return new BackupSeries(
                last,
                false,
                Optional.of(last),
                last.startMillis(),
                0,
                printable(warning),
                Optional.empty(),
                false,
                maxAgeMillis,
                place);
    }

    public BackupSeries finishedWithGaps(String gaps) {
        return ended("Backup " + last.name() + " is incomplete. " + gaps, Optional.of(last), false);
    }

    public BackupSeries failed(String why) {
        return ended(failureOf(why), incomplete, false);
    }

    public BackupSeries interrupted(String why) {
        return ended(failureOf(why), incomplete, true);
    }

    private String failureOf(String why) {
        return "Backup " + last.name() + " failed on " + last.node().name() + ". " + why;
    }

    private BackupSeries ended(String text, Optional<BackupClaim> withGaps, boolean mayContinue) {
        return new BackupSeries(
                last,
                false,
                good,
                sinceMillis,
                failures + 1,
                printable(text),
                withGaps,
                mayContinue,
                maxAgeMillis,
                place);
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MOST_FAILURE_CHARS)).replaceAll("[^ -~]", "?");
    }
}
