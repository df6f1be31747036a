package io.annulus.testkit;

import static io.annulus.api.region.RegionLink.Direction.RECEIVE;
import static io.annulus.api.region.RegionLink.Direction.SEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Lease;
import io.annulus.api.WriteResult;
import io.annulus.api.region.RegionLink;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Keyspaces with directions of their own, and the home of a linearizable one. */
class RegionHomeTest extends RegionsFixture {

    @Test
    void aLinearizableKeyspaceTravelsBesideATwoWayOne() {
        linkBoth();
        put(east, "agreed", "a", "1");
        put(west, "carts", "a", "tea");
        regions.awaitInSync();

        assertEquals(List.of(Set.of("1"), Set.of("tea")), List.of(get(west, "agreed", "a"), get(east, "carts", "a")));
        assertFails(west.keyspace("agreed").put(bytes("a"), bytes("2")), "read-only outside its home region");
        assertEquals(RECEIVE, status("west").link().directionOf("agreed"));
    }

    @Test
    void aKeyspaceWhoseDirectionsDoNotMatchIsRefusedWhileTheOthersFlow() {
        add("east", regions.linkTo("west", "carts", "latest").with("latest", SEND));
        add("west", regions.linkTo("east", "carts", "latest"));
        put(east, "carts", "a", "tea");
        put(west, "latest", "a", "1");

        assertHas(status("west").problem(), "region west needs latest:receive");
        assertEquals(List.of(Set.of("tea"), Set.of()), List.of(get(west, "carts", "a"), get(east, "latest", "a")));
    }

    @Test
    void aDirectionNeedsAKeyspaceOfTheLink() {
        RegionLink link = regions.linkTo("west", "carts");
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> link.with("agreed", SEND))
                        .getMessage(),
                "'agreed' has a direction");
        assertEquals(link, link.with("carts", RegionLink.Direction.BOTH));
    }

    @Test
    void aCopyBecomesTheHomeWithRisingVersionsAndTokensAndTheOldHomeItsCopy() {
        linkBoth();
        for (int i = 0; i < 20; i++) {
            join(regions.service("east").sync("west"));
        }
        WriteResult before = put(east, "agreed", "a", "1");
        Lease lease = join(east.keyspace("agreed")
                        .leases()
                        .acquire("job", "me", Duration.ofSeconds(5), Duration.ofSeconds(30)))
                .orElseThrow();
        join(lease.release());
        regions.awaitInSync();
        assertFails(regions.service("west").promote("agreed"), "would have two homes");
        assertFails(regions.service("east").promote("agreed"), "is not the copy");

        join(regions.service("west").detach("east"));
        join(regions.service("west").promote("agreed"));
        assertEquals(Set.of("1"), get(west, "agreed", "a"));
        assertTrue(put(west, "agreed", "a", "2").dot().sequence() > before.dot().sequence());
        west.confirmHoldersStopped();
        assertTrue(join(west.keyspace("agreed")
                                .leases()
                                .acquire("job", "me", Duration.ofSeconds(5), Duration.ofSeconds(30)))
                        .orElseThrow()
                        .token()
                > lease.token());

        add("west", regions.linkTo("east", "carts", "agreed").with("agreed", SEND));
        assertHas(status("east").problem(), "both regions are its home");
        assertEquals(Set.of("1"), get(east, "agreed", "a"));

        add("east", regions.linkTo("west", "carts"));
        east.truncate("agreed");
        add("east", regions.linkTo("west", "carts", "agreed").with("agreed", RECEIVE));
        regions.awaitInSync();
        assertEquals(Set.of("2"), get(east, "agreed", "a"));
    }

    @Test
    void aCopyDoesNotFollowAHomeThatWasTruncatedUntilItIsTruncatedToo() {
        linkBoth();
        put(east, "agreed", "gone", "1");
        regions.awaitInSync();
        join(regions.service("east").detach("west"));
        east.truncate("agreed");
        linkBoth();
        put(east, "agreed", "new", "2");

        assertHas(status("east").problem(), "was truncated, restored or replaced in its home east");
        assertHas(status("west").problem(), "may hold what the home does not");
        assertFails(regions.service("west").catchUp("east", Duration.ofSeconds(3)), "did not catch up");

        join(regions.service("west").detach("east"));
        west.truncate("agreed");
        linkBoth();
        regions.awaitInSync();
        assertEquals(List.of(Set.of(), Set.of("2")), List.of(get(west, "agreed", "gone"), get(west, "agreed", "new")));
    }

    private void linkBoth() {
        add("east", regions.linkTo("west", "carts", "agreed").with("agreed", SEND));
        add("west", regions.linkTo("east", "carts", "agreed").with("agreed", RECEIVE));
    }
}
