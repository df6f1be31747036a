package io.annulus.spi.metadata;

import io.annulus.spi.metadata.Links.Link;
import io.annulus.spi.metadata.MetadataKey.Family;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionHost;
import io.annulus.spi.ring.AgreedValues;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** A region that has stopped receiving a keyspace purges by itself, so its time of purge no longer says which deletes of the sender it has seen. */
public final class Separations {

    /**
     * Marks a sending region whose purges, of any time, a third region's values may have missed.
     *
     * @param epoch in which it was set, or 0
     * @param isChecking whether a full sync was started for it
     */
    public record ForeignMark(long epoch, boolean isChecking) {}

    public static final Family<String, ForeignMark> FOREIGN = MetadataKey.family(
            "foreign/KEYSPACE/REGION",
            TextCodec.words(
                    in -> new ForeignMark(in.nextLong(), in.hasNext()),
                    it -> it.isChecking ? List.of(it.epoch, "checking") : List.of(it.epoch)));

    /** The wall time of a detachment below feature level 3, where purges left no trace. No longer written. */
    public static final Family<String, Long> DETACHED = MetadataKey.family("detached/REGION/KEYSPACE", TextCodec.LONG);

    /** The last wall time at which a link was added while the keyspace was empty. */
    public static final Family<String, Long> EMPTY = MetadataKey.family("empty/KEYSPACE", TextCodec.LONG);

    /** These outlast the links of a keyspace. Only the regions bundle decodes them. */
    public static final Family<String, String> FIRST_REPORTS =
            MetadataKey.family("first-reports/KEYSPACE", TextCodec.TEXT);

    /** The time of purge when the keyspace left the link. It stays until the region has caught up again. */
    private static final Family<String, Long> SEPARATED =
            MetadataKey.family("separated/REGION/KEYSPACE", TextCodec.LONG);

    /** This region's name when it left a link that did not send the keyspace. It stays as long as the separation. */
    private static final Family<String, String> ONE_WAY = MetadataKey.family("one-way/REGION/KEYSPACE", TextCodec.TEXT);

    /** A ring with so many agreed values keeps the remaining room for others, and for the first reports of linearizable copies, which no acceptance covers. */
    public static final int MOST_VALUES_FOR_REPORTS = AgreedValues.MOST - 512;

    private Separations() {}

    /** A link that only sent, and that an earlier release both added and removed, may have left no trace. A ring without room for traces assumes a link. */
    public static boolean wasEverLinked(AgreedValues agreed, String keyspace) {
        return !new Links(agreed).of(keyspace).isEmpty()
                || FIRST_REPORTS.isIn(agreed, keyspace)
                || EMPTY.isIn(agreed, keyspace)
                || agreed.all().size() >= MOST_VALUES_FOR_REPORTS
                || !regionsIn(DETACHED, agreed, keyspace).isEmpty();
    }

    /** When a keyspace was last known to be empty, even if older data was restored afterwards; or 0. */
    public static long emptiedMillis(AgreedValues agreed, String keyspace) {
        return Math.max(
                Generation.of(agreed, keyspace).millis(),
                EMPTY.get(agreed, keyspace).orElse(0L));
    }

    /** Present until this region has caught up with another after a separation, or after the restore of a backup. */
    public static OptionalLong purgedMillis(AgreedValues agreed, String region, String keyspace) {
        return LongStream.concat(
                        separatedMillis(agreed, region, keyspace),
                        restoredMillis(agreed, keyspace)
                                .filter(any -> !RestoredData.isChecked(agreed, keyspace, region)))
                .min();
    }

    /** The least {@link #purgedMillis} of all regions, also of those that are not linked yet; {@code Long.MAX_VALUE} if there is none. */
    public static long earliestMillis(AgreedValues agreed, String keyspace) {
        if (!FOREIGN.under(keyspace).ids(agreed).isEmpty()) {
            return 0;
        }
        List<String> senders = new Links(agreed).senders(keyspace);
        boolean isChecked = !senders.isEmpty()
                && senders.stream().allMatch(region -> RestoredData.isChecked(agreed, keyspace, region));
        return LongStream.concat(
                        regions(agreed, keyspace).stream()
                                .flatMapToLong(region -> separatedMillis(agreed, region, keyspace)),
                        restoredMillis(agreed, keyspace).filter(any -> !isChecked))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** The regions with which this one has not caught up since it stopped receiving a keyspace from them. */
    public static List<String> regions(AgreedValues agreed, String keyspace) {
        return regionsIn(SEPARATED, agreed, keyspace);
    }

    /** This region's name, if it has or had values from a region to which it did not send its own deletes. */
    public static Optional<String> nameAsMereReceiver(AgreedValues agreed, String keyspace) {
        Links links = new Links(agreed);
        return links.of(keyspace).stream().anyMatch(link -> !link.sends(keyspace))
                ? Optional.of(links.name())
                : regions(agreed, keyspace).stream()
                        .flatMap(region -> ONE_WAY.under(region).get(agreed, keyspace).stream())
                        .findFirst();
    }

    /** The time of purge at the end of a link that only received. Until then the region's own deletes were kept. {@code Long.MAX_VALUE} without one. */
    public static long oneWayMillis(AgreedValues agreed, String keyspace) {
        return regions(agreed, keyspace).stream()
                .filter(region -> ONE_WAY.under(region).isIn(agreed, keyspace))
                .flatMapToLong(region -> separatedMillis(agreed, region, keyspace))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    private static AgreedValues withoutSeparation(AgreedValues agreed, String region, String keyspace) {
        return ONE_WAY.under(region).without(SEPARATED.under(region).without(agreed, keyspace), keyspace);
    }

    private static List<String> regionsIn(Family<String, Long> family, AgreedValues agreed, String keyspace) {
        return family.ids(agreed).stream()
                .filter(name -> name.endsWith("/" + keyspace))
                .map(name -> name.substring(0, name.indexOf('/')))
                .toList();
    }

    /** For an empty keyspace that begins to receive from a region: it holds nothing of its former senders. */
    public static AgreedValues withoutOthers(AgreedValues before, String region, String keyspace) {
        AgreedValues agreed = before;
        for (String other : regions(before, keyspace)) {
            agreed = other.equals(region) ? agreed : withoutSeparation(agreed, other, keyspace);
        }
        return agreed;
    }

    private static LongStream restoredMillis(AgreedValues agreed, String keyspace) {
        return RestoredData.of(agreed, keyspace).stream()
                .mapToLong(data -> data.purges().sharedMillis());
    }

    /** The time up to which this region has missed no purge of another. */
    public static long sharedMillis(AgreedValues agreed, String region, LinkedKeyspace keyspace) {
        return Math.min(
                keyspace.announcedPurgeMillis(),
                purgedMillis(agreed, region, keyspace.settings().name()).orElse(Long.MAX_VALUE));
    }

    /** Completes a change of the link to a region. */
    public static AgreedValues following(RegionHost host, String region, AgreedValues before, AgreedValues after) {
        AgreedValues next = after;
        Optional<Link> link = new Links(after).to(region);
        List<String> received = link.map(Link::received).orElse(List.of());
        Links former = new Links(before);
        for (String keyspace : former.to(region).map(Link::received).orElse(List.of())) {
            if (!received.contains(keyspace) && !former.to(region).orElseThrow().sends(keyspace)) {
                next = ONE_WAY.under(region).with(next, keyspace, former.name());
            }
            if (!received.contains(keyspace) && !SEPARATED.under(region).isIn(after, keyspace)) {
                long millis = host.keyspace(keyspace)
                        .map(LinkedKeyspace::announcedPurgeMillis)
                        .orElse(0L);
                next = SEPARATED.under(region).with(next, keyspace, millis);
            }
        }

        return next;
    }

    /** @param link the one over which the region has caught up; nothing ends if it has changed since */
    public static AgreedValues ended(AgreedValues agreed, Link link, String keyspace) {
        return new Links(agreed).to(link.region()).equals(Optional.of(link))
                ? RestoredData.checked(withoutSeparation(agreed, link.region(), keyspace), keyspace, link.region())
                : agreed;
    }

    private static LongStream separatedMillis(AgreedValues agreed, String region, String keyspace) {
        return SEPARATED.under(region).get(agreed, keyspace).stream().mapToLong(Long::longValue);
    }
}
