package io.annulus.regions.link;

import io.annulus.regions.message.Request;
import io.annulus.regions.message.Utf8;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.Links.Link;
import io.annulus.spi.ring.AgreedValues;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What each linked region first said about its purges after a keyspace was empty here. The time of that emptiness alone would also cover later
 * purges, if the clock of either region was wrong. Pure.
 *
 * <p>Agreed value {@code first-reports/KEYSPACE}, separated by spaces: the {@linkplain LinkChanges#emptinessId id of the emptiness}, and for each
 * region {@code REGION=awaited}, or {@code REGION=MILLIS:VERSION} with its time of purge and the {@linkplain #versionOf version of its link}.
 */
public final class FirstReports {
    private static final String PREFIX = "first-reports/";
    private static final String AWAITED = "awaited";

    /** A ring with so many agreed values keeps the remaining room for others. Only the clocks then decide for further keyspaces. */
    private static final int MOST_VALUES = AgreedValues.MOST - 512;

    private FirstReports() {}

    /** While it stays the same, no keyspace has left the link, so none was purged without the other region. Never 0, which earlier releases send. */
    public static long versionOf(Link link) {
        return Utf8.hash(link.id() + " " + link.syncs()) | 1;
    }

    /** Completes the addition of a link. A region that only receives must report too, because the direction can change. */
    static AgreedValues awaiting(AgreedValues added, Iterable<String> keyspaces) {
        Links links = new Links(added);
        AgreedValues agreed = added;
        for (String keyspace : keyspaces) {
            boolean hasRoom = agreed.all().size() < MOST_VALUES
                    || agreed.get(PREFIX + keyspace).isPresent();
            if (hasRoom && LinkChanges.emptyMillis(agreed, keyspace) > 0) {
                Map<String, String> reports = read(agreed, keyspace);
                links.of(keyspace).forEach(link -> reports.putIfAbsent(link.region(), AWAITED));
                agreed = with(agreed, keyspace, reports);
            }
        }
        return agreed;
    }

    /** No record of that region may be stored meanwhile. */
    public static boolean isAwaited(AgreedValues agreed, String region, String keyspace) {
        return AWAITED.equals(read(agreed, keyspace).get(region));
    }

    /** Records the reports of a greeting that are awaited. */
    public static AgreedValues greeted(
            AgreedValues before, String region, long linkVersion, List<Request.Proposed> keyspaces) {
        AgreedValues agreed = before;
        for (Request.Proposed keyspace : keyspaces) {
            if (isAwaited(agreed, region, keyspace.name())) {
                agreed = reported(agreed, region, keyspace.name(), keyspace.purgedMillis(), linkVersion);
            }
        }
        return agreed;
    }

    /** Records a report that is awaited, or that has a later time under the same version. */
    public static AgreedValues reported(
            AgreedValues agreed, String region, String keyspace, long purgedMillis, long linkVersion) {
        if (!isAwaited(agreed, region, keyspace)
                && !versionBefore(agreed, region, keyspace, purgedMillis).equals(Optional.of(linkVersion))) {
            return agreed;
        }
        Map<String, String> reports = read(agreed, keyspace);
        reports.put(region, purgedMillis + ":" + linkVersion);
        return with(agreed, keyspace, reports);
    }

    /** Whether a region that now reports this time and version may have purged without this one since its first report. */
    public static boolean mayHavePurgedAlone(
            AgreedValues agreed, String region, String keyspace, long purgedMillis, long linkVersion) {
        return versionBefore(agreed, region, keyspace, purgedMillis)
                .filter(first -> first != linkVersion)
                .isPresent();
    }

    /** The version in a region's report, if that has one, and an earlier time of purge. */
    private static Optional<Long> versionBefore(
            AgreedValues agreed, String region, String keyspace, long purgedMillis) {
        return Optional.ofNullable(read(agreed, keyspace).get(region))
                .filter(report -> !report.equals(AWAITED))
                .map(report -> report.split(":"))
                .filter(fields -> Long.parseLong(fields[0]) < purgedMillis)
                .map(fields -> Long.parseLong(fields[1]))
                .filter(version -> version != 0);
    }

    /** A new map by region, without the reports for an earlier emptiness. */
    private static Map<String, String> read(AgreedValues agreed, String keyspace) {
        Map<String, String> reports = new TreeMap<>();
        agreed.get(PREFIX + keyspace).stream()
                .map(value -> value.split(" "))
                .filter(words -> words[0].equals(LinkChanges.emptinessId(agreed, keyspace)))
                .flatMap(words -> Arrays.stream(words).skip(1))
                .map(word -> word.split("="))
                .forEach(pair -> reports.put(pair[0], pair[1]));
        return reports;
    }

    private static AgreedValues with(AgreedValues agreed, String keyspace, Map<String, String> reports) {
        StringBuilder value = new StringBuilder(LinkChanges.emptinessId(agreed, keyspace));
        reports.forEach((region, report) -> value.append(" " + region + "=" + report));
        return agreed.with(PREFIX + keyspace, value.toString());
    }
}
