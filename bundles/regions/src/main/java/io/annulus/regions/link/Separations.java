package io.annulus.regions.link;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.Links.Link;
import io.annulus.spi.region.RegionHost;
import io.annulus.spi.ring.AgreedValues;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A region that has stopped receiving a keyspace purges by itself, so its time of purge no longer says which deletes of the sender it has seen.
 *
 * <p>Agreed value {@code separated/REGION/KEYSPACE}: the time of purge when the keyspace left the link. It stays until the region has caught up
 * again.
 */
public final class Separations {
    private static final String PREFIX = "separated/";

    private Separations() {}

    public static OptionalLong purgedMillis(AgreedValues agreed, String region, String keyspace) {
        return agreed.get(nameOf(region, keyspace)).stream()
                .mapToLong(Long::parseLong)
                .findAny();
    }

    /** The time up to which this region has missed no purge of another. */
    public static long sharedMillis(AgreedValues agreed, String region, LinkedKeyspace keyspace) {
        return Math.min(
                keyspace.announcedPurgeMillis(),
                purgedMillis(agreed, region, keyspace.settings().name()).orElse(Long.MAX_VALUE));
    }

    /** Completes a change of the link to a region. */
    public static AgreedValues following(
            RegionHost host, int featureLevel, String region, AgreedValues before, AgreedValues after) {
        if (featureLevel < FeatureLevel.THIRD) {
            return after;
        }
        AgreedValues next = after;
        Optional<Link> link = new Links(after).to(region);
        List<String> received = link.map(Link::received).orElse(List.of());
        for (String keyspace : new Links(before).to(region).map(Link::received).orElse(List.of())) {
            if (!received.contains(keyspace)
                    && purgedMillis(after, region, keyspace).isEmpty()) {
                long millis = host.keyspace(keyspace)
                        .map(LinkedKeyspace::announcedPurgeMillis)
                        .orElse(0L);
                next = next.with(nameOf(region, keyspace), Long.toString(millis));
            }
        }

        return next;
    }

    /** @param link the one over which the region has caught up; nothing ends if it has changed since */
    public static AgreedValues ended(AgreedValues agreed, Link link, String keyspace) {
        return new Links(agreed).to(link.region()).equals(Optional.of(link))
                ? agreed.without(nameOf(link.region(), keyspace))
                : agreed;
    }

    private static String nameOf(String region, String keyspace) {
        return PREFIX + region + "/" + keyspace;
    }
}
