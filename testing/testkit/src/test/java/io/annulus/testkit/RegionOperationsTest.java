package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What operators see of links. */
class RegionOperationsTest extends RegionsFixture {

    @Test
    void aPausedLinkKeepsItsBacklogAcrossRestarts() {
        regions.link("east", "west", "carts");
        long lastSync = status("east").lastSyncMillis();
        join(regions.service("east").pause("west", true));
        put(east, "carts", "a", "tea");
        put(west, "carts", "b", "milk");
        for (int node = 1; node <= 3; node++) {
            east.crash(node);
            east.restart(node);
        }

        assertEquals(LinkStatus.State.PAUSED, status("east").state());
        assertHas(status("west").problem(), "paused in region east");
        assertEquals(Set.of(), get(east, "carts", "b"));
        join(regions.service("east").pause("west", false));
        regions.awaitInSync();

        assertEquals(Set.of("tea"), get(west, "carts", "a"));
        assertEquals(Set.of("milk"), get(east, "carts", "b"));
        assertEquals(lastSync, status("east").lastSyncMillis());
    }

    @Test
    void aLinkThatWorksOnlyForMomentsIsAProblem() {
        regions.link("east", "west", "carts");
        assertFalse(isReportedAfter(true, 40));
        assertFalse(isReportedAfter(false, 4));
        assertTrue(isReportedAfter(true, 30));
        assertTrue(isReportedAfter(false, 5));
        assertTrue(isReportedAfter(true, 5));
        assertFalse(isReportedAfter(false, 20));
        assertFalse(isReportedAfter(true, 40));
    }

    private boolean isReportedAfter(boolean isPaused, int seconds) {
        join(regions.service("west").pause("east", isPaused));
        east.advance(Duration.ofSeconds(seconds));
        return east.nodes().all().get(0).annulus().orElseThrow().diagnose().stream()
                .anyMatch(problem -> problem.message().contains("is held up"));
    }

    @Test
    void aKeyspaceOfAnotherModeIsRefusedWhileTheOthersFlow() {
        TestCluster north = regions.add(
                "north", 1, List.of(KEYSPACES.get(0), KeyspaceSettings.of("latest", KeyspaceMode.CAUSAL, 1)));
        add("east", regions.linkTo("north", "carts", "latest"));
        add("north", regions.linkTo("east", "carts", "latest"));
        put(east, "latest", "a", "1");
        put(east, "carts", "a", "tea");

        assertHas(
                status("east").problem(),
                "keyspace 'latest' is not replicated: it has mode causal in region north but mode last-write-wins in region east");
        assertEquals(Set.of("tea"), get(north, "carts", "a"));
        assertEquals(Set.of(), get(north, "latest", "a"));
    }

    @Test
    void whatWasRefusedFollowsOnceBothSidesAgree() {
        add("east", regions.linkTo("west", "carts", "latest"));
        add("west", regions.linkTo("east", "carts").with(RegionLink.Direction.SEND));
        put(east, "latest", "a", "1");
        assertHas(status("east").problem(), "region east needs --direction receive");

        add("west", regions.linkTo("east", "carts"));
        assertHas(status("east").problem(), "does not include it");

        add("west", regions.linkTo("east", "carts", "latest"));
        regions.awaitInSync();
        assertEquals(Set.of("1"), get(west, "latest", "a"));
    }

    @Test
    void lastWriteWinsWaitsWhileTheClocksAreApart() {
        regions.link("east", "west", "carts", "latest");
        west.nodes().all().forEach(node -> node.node().skewWall(Duration.ofSeconds(-20)));
        east.advance(Duration.ofSeconds(30));
        put(east, "latest", "a", "1");
        put(east, "carts", "a", "tea");

        assertHas(status("east").problem(), "clocks of the regions differ");
        assertEquals(Set.of("tea"), get(west, "carts", "a"));
        assertEquals(Set.of(), get(west, "latest", "a"));

        west.nodes().all().forEach(node -> node.node().skewWall(Duration.ZERO));
        regions.awaitInSync();
        assertEquals(Set.of("1"), get(west, "latest", "a"));
    }

    @Test
    void aDetachedRegionReturnsWithItsDataOrEmptyWhileNothingWasPurged() {
        regions.link("east", "west", "carts");
        put(east, "carts", "kept", "tea");
        assertHas(
                assertThrows(IllegalStateException.class, () -> west.truncate("carts"))
                        .getMessage(),
                "is linked to [east]");
        join(regions.service("east").detach("west"));
        put(west, "carts", "apart", "milk");

        add("east", regions.linkTo("west", "carts"));
        regions.awaitInSync();
        assertEquals(Set.of("milk"), get(east, "carts", "apart"));

        join(regions.service("west").detach("east"));
        put(west, "carts", "old", "salt");
        west.truncate("carts");
        add("west", regions.linkTo("east", "carts"));
        regions.awaitInSync();
        assertEquals(Set.of("tea"), get(west, "carts", "kept"));
        assertEquals(Set.of(), get(east, "carts", "old"));
    }

    @Test
    void theRateLimitHoldsAndASecondFullSyncSendsNoRecords() {
        IntStream.range(0, 100).forEach(i -> put(east, "carts", "k" + i, "x".repeat(10_000)));
        RegionLink link = regions.linkTo("west", "carts");
        add("east", new RegionLink("west", link.gateways(), link.keyspaces(), link.direction(), 100_000));
        add("west", regions.linkTo("east", "carts"));
        Duration start = east.time();
        regions.awaitInSync();
        assertTrue(east.time().minus(start).toSeconds() >= 8);
        LinkStatus filled = status("east");
        assertTrue(filled.sentBytes() < 1_100_000, filled.toString());

        join(regions.service("east").sync("west"));
        LinkStatus again = status("east");
        assertTrue(
                again.lastSyncMillis() > filled.lastSyncMillis() && again.sentBytes() - filled.sentBytes() < 10_000,
                again.toString());
    }

    @Test
    void aFullSyncEndsWhileTheBacklogKeepsOverflowing() {
        TestCluster north =
                regions.add("north", 1, KEYSPACES, NodeSetup.defaults().with("max.feed.bytes", "1024"));
        IntStream.range(0, 100).forEach(i -> put(north, "carts", "old" + i, "x".repeat(1_000)));
        RegionLink link = regions.linkTo("west", "carts");
        add("north", new RegionLink("west", link.gateways(), link.keyspaces(), link.direction(), 20_000));
        add("west", regions.linkTo("north", "carts"));
        for (int i = 0; i < 2_000; i++) {

            join(north.keyspace("carts").put(bytes("hot" + i % 50), new byte[2_000], WriteOptions.overwriting()));
            north.advance(Duration.ofMillis(30));
        }

        assertEquals(
                100,
                IntStream.range(0, 100)
                        .filter(i -> !get(west, "carts", "old" + i).isEmpty())
                        .count());
    }

    @Test
    void commandsThatMakeNoSenseNameTheCause() {
        Regions service = regions.service("east");
        assertFails(service.add("east", regions.linkTo("east", "carts"), false), "cannot be linked to itself");
        assertFails(service.add("east", regions.linkTo("west", "missing"), false), "does not serve keyspace 'missing'");
        assertFails(service.pause("west", true), "There is no link to region 'west'");
        put(east, "agreed", "a", "1");
        assertFails(
                service.add("east", regions.linkTo("west", "agreed").with(RegionLink.Direction.RECEIVE), false),
                "Truncate it before it becomes a copy");
        add("east", regions.linkTo("west", "carts"));
        assertFails(service.add("south", regions.linkTo("west", "carts"), false), "This region is named east");
        assertHas(
                assertThrows(
                                IllegalArgumentException.class,
                                () -> service.add("East!", regions.linkTo("west", "carts"), false))
                        .getMessage(),
                "'East!' is invalid");
    }
}
