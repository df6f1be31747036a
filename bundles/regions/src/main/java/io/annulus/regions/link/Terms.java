package io.annulus.regions.link;

import io.annulus.api.region.RegionLink;
import io.annulus.regions.local.LocalRing;
import io.annulus.regions.message.Request;
import io.annulus.spi.metadata.Links.Link;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.ring.AgreedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The greeting on a link, and a gateway's check that both regions mean the same. Event loop only. */
public record Terms(LocalRing local) {
    Request.Hello hello(Link link) {
        List<Request.Proposed> keyspaces = new ArrayList<>();
        for (String name : link.settings().keyspaces()) {
            long emptyMillis = LinkChanges.emptyMillis(local.agreed(), name);
            local.keyspace(name)
                    .ifPresent(found -> keyspaces.add(new Request.Proposed(
                            name,
                            emptyMillis,
                            describe(found),
                            SenderHistories.id(local.agreed(), link, found.settings()),
                            found.announcedPurgeMillis())));
        }
        Map<String, String> directions = new TreeMap<>();
        link.settings().keyspaceDirections().forEach((name, direction) -> directions.put(name, direction.text()));
        return new Request.Hello(
                link.settings().direction().text(),
                directions,
                keyspaces,
                FirstReports.versionOf(link),
                local.host().lateDeletesMillis());
    }

    /** Why a gateway takes nothing at all from the sender of a greeting. */
    public static Optional<String> objection(String ownName, Link link, Request.Hello hello) {
        RegionLink.Direction expected = link.settings().direction().opposite();
        boolean hasExceptions = !link.settings().keyspaceDirections().isEmpty()
                || !hello.keyspaceDirections().isEmpty();
        return hasExceptions || expected.text().equals(hello.direction())
                ? Optional.empty()
                : Optional.of("region " + ownName + " has --direction "
                        + link.settings().direction().text() + ", so region " + link.region() + " needs --direction "
                        + expected.text() + "; run kv:region add again in the region that is wrong");
    }

    /** Why a gateway does not take one keyspace of a greeting. */
    public Optional<String> objection(String ownName, Link link, Request.Hello hello, Request.Proposed offered) {
        String name = offered.name();
        Optional<LinkedKeyspace> keyspace = local.keyspace(name);
        AgreedValues agreed = local.agreed();
        if (!link.covers(name)) {
            return Optional.of("the link in region " + ownName
                    + " does not include it; run kv:region add there with this keyspace");
        }
        RegionLink.Direction direction = link.settings().directionOf(name);
        if (direction == RegionLink.Direction.SEND
                && direction.text().equals(hello.directionOf(name))
                && keyspace.filter(found -> found.settings().linearizable()).isPresent()) {
            return Optional.of(
                    "both regions are its home; in one of them, take it off the link, truncate it, and add it as "
                            + name + ":receive");
        }
        if (!direction.opposite().text().equals(hello.directionOf(name))) {
            return Optional.of("region " + ownName + " has it as " + name + ":" + direction.text() + ", so region "
                    + link.region() + " needs " + name + ":"
                    + direction.opposite().text()
                    + "; run kv:region add again with --keyspaces in the region that is wrong");
        }
        if (keyspace.isEmpty()) {
            return Optional.of("the gateway " + local.self() + " of region " + ownName
                    + " does not serve it; create it in that region, or run kv:doctor there");
        }
        if (!describe(keyspace.get()).equals(offered.terms())) {
            return Optional.of("it has " + describe(keyspace.get()) + " in region " + ownName + " but "
                    + offered.terms() + " in region " + link.region() + "; configure it alike");
        }
        if (LinkChanges.detachedMillis(agreed, link.region(), name)
                > Math.max(offered.emptyMillis(), LinkChanges.emptyMillis(agreed, name))) {
            return Optional.of("region " + ownName + " had detached it from region " + link.region()
                    + ", whose old data could bring deleted keys back; detach and truncate it there, or add the link in "
                    + ownName + " with --accept-old-data");
        }
        return Optional.empty();
    }

    private static String describe(LinkedKeyspace keyspace) {
        return "mode " + keyspace.settings().mode().text()
                + (keyspace.maxTtlMillis() == 0 ? "" : " and maxTtlMillis " + keyspace.maxTtlMillis())
                + (keyspace.merge().isEmpty() ? "" : " and merge function '" + keyspace.merge() + "'");
    }
}
