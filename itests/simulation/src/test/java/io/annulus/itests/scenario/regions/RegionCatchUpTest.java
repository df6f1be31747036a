package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.KEYSPACE;
import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static io.annulus.itests.scenario.regions.Carts.keyWhere;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Guarantee;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.region.RegionLink;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.message.Verb;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.SimulatedLinks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Catching up, waiting for a write and a lag of 0, wherever the write is held and after restores. */
class RegionCatchUpTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration LATE = Duration.ofMinutes(3);

    private final SimulatedRegions rings = new SimulatedRegions();

    @Test
    void catchingUpWaitsForHints() {
        SimulatedRegion east = rings.region("east", carts(5));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        String key = separateFromItsOwners(east);
        east.put(key, "tea");
        assertTrue(east.status(west).lagMillis() > 0);

        east.nodes().subList(2, 5).forEach(node -> node.node().store().setFull(true));
        rings.world.network().heal();
        rings.until(() -> east.annulus(1).status().membersUp() == 5);
        assertHas(west.failToCatchUp(east), "did not catch up");
        assertTrue(east.status(west).lagMillis() > 10_000);

        east.nodes().forEach(node -> node.node().store().setFull(false));
        west.catchUp(east);
        assertEquals(Set.of("tea"), west.get(key));
        rings.until(() -> east.status(west).lagMillis() == 0);
    }

    @Test
    void waitingForAWriteThatOnlyStandInsHoldEndsAfterTheirHintsAreDelivered() {
        SimulatedRegion east = rings.region("east", carts(5));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        String key = separateFromItsOwners(east);
        CompletableFuture<String> waiting = east.service()
                .awaitWrite("west", KEYSPACE, bytes(key), east.put(key, "tea"), SOON)
                .toCompletableFuture();
        rings.seconds(3);
        assertFalse(waiting.isDone());

        rings.world.network().heal();
        rings.await(waiting);
        assertEquals(Set.of("tea"), west.get(key));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "true, false", "false, false"})
    void aNodeThatHasLeftWithHintsIsAwaitedUntilItReturnsOrItsLossIsAccepted(boolean returns, boolean linksFirst) {
        SimulatedRegion east = rings.region("east", carts(3, KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 1)));
        SimulatedRegion west = rings.region("west", carts(1));
        if (linksFirst) {
            rings.link(east, west);
        }
        String key = keyWhere(east, owners -> owners.contains(1));
        east.isolate(3);
        rings.seconds(10);
        rings.await(east.keyspace(3).put(bytes(key), bytes("tea")));
        rings.drop(Verb.HINT_OFFER);
        rings.world.network().heal();
        rings.until(() -> east.annulus(1).status().membersUp() == 3);
        east.commit(new RingChange.Leave(east.id(3)));
        rings.until(() -> east.ring(1).members().size() == 2);
        if (!linksFirst) {
            east.add(east.linkTo(west));
            west.add(west.linkTo(east));
            rings.seconds(30);
        }
        assertHas(west.failToCatchUp(east), "did not catch up");

        east.node(3).crash();
        rings.seconds(10);
        assertHas(east.status(west).problem(), "has left the ring and is down");
        assertTrue(east.status(west).lagMillis() > 0);
        rings.deliverAll();
        if (returns) {
            east.node(3).restart();
            rings.until(() -> east.at(3)
                    .annulus()
                    .filter(node -> node.heldHints().records() > 0)
                    .isPresent());
            assertHas(west.failToCatchUp(east), "did not catch up");
            east.annulus(3).releaseHeldHints(true);
        } else {
            rings.await(east.service().acceptLoss("west"));
        }
        west.catchUp(east);
        assertEquals(returns ? Set.of("tea") : Set.of(), west.get(key));
    }

    @Test
    void aWaitThatBeganBeforeANodeLeftCoversItsHints() {
        SimulatedRegion east = rings.region("east", carts(3, KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 1)));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        String key = keyWhere(east, owners -> owners.contains(1));
        east.isolate(3);
        rings.seconds(10);
        rings.await(east.keyspace(3).put(bytes(key), bytes("tea")));
        rings.drop(Verb.HINT_OFFER);
        rings.world.network().heal();
        rings.until(() -> east.annulus(1).status().membersUp() == 3);
        CompletableFuture<?> waiting = west.service().catchUp("east", LATE).toCompletableFuture();
        rings.seconds(3);

        east.commit(new RingChange.Leave(east.id(3)));
        rings.until(() -> east.ring(1).members().size() == 2);
        rings.seconds(15);

        assertFalse(waiting.isDone());
        rings.deliverAll();
        rings.await(waiting);
        assertEquals(Set.of("tea"), west.get(key));
    }

    @Test
    void anAmnesiacThatIsCutOffIsAwaitedUntilItIsRemoved() {
        SimulatedRegion east = rings.region("east", carts(4));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        String key = keyWhere(east, owners -> owners.contains(4));
        east.loseDisk(4);
        rings.seconds(5);
        east.isolate(4);
        rings.seconds(10);
        assertHas(west.failToCatchUp(east), "did not catch up");

        east.commit(new RingChange.Remove(east.id(4)));
        rings.until(() -> east.ring(1).members().size() == 3);
        WriteResult stray = east.put(4, key, "milk", WriteOptions.acks(1));
        east.put(key, "tea");
        west.catchUp(east);

        assertEquals(Guarantee.EVENTUAL, stray.receipt().guarantee());
        assertEquals(Set.of("tea"), east.get(key));
        assertEquals(Set.of("tea"), west.get(key));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "false, true"})
    void aNodeThatRanDuringItsRemovalIsAwaited(boolean losesDisk, boolean othersRestart) {
        SimulatedRegion east = rings.region("east", carts(4));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        String key = keyWhere(east, owners -> owners.contains(4));
        east.node(4).crash();
        rings.seconds(10);
        RingJob removal = east.commit(new RingChange.Remove(east.id(4)));
        rings.await(east.topology(1).pause(removal.id(), true));
        if (losesDisk) {
            east.node(4).wipe();
        }
        east.node(4).restart();
        rings.seconds(10);
        rings.cut(east, west);
        east.isolate(4);
        rings.seconds(10);
        east.put(4, key, "tea", WriteOptions.acks(1));
        east.node(4).crash();
        rings.world.network().heal();
        rings.links.heal();
        if (othersRestart) {
            assertArrayEquals(
                    bytes("0 true east4"),
                    east.node(1).storage().system().read("departed").orElseThrow(),
                    "as frozen with format 11");
            IntStream.rangeClosed(1, 3).forEach(i -> east.node(i).crash());
            IntStream.rangeClosed(1, 3).forEach(i -> east.node(i).restart());
            rings.seconds(10);
        }
        rings.await(east.topology(1).pause(removal.id(), false));
        rings.until(() -> east.ring(1).members().size() == 3);
        rings.seconds(30);

        assertTrue(east.status(west).lagMillis() > 0);
        assertHas(east.status(west).problem(), "has left the ring and is down");
        assertHas(west.failToCatchUp(east), "did not catch up");

        east.node(4).restart();
        rings.seconds(10);
        east.annulus(4).releaseHeldHints(true);
        west.catchUp(east);
        assertEquals(Set.of("tea"), west.get(key));
    }

    @Test
    void aNodeThatHasLeftWithNothingUnsentIsNotAwaited() {
        SimulatedRegion east = rings.region("east", carts(4));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        IntStream.range(0, 20).forEach(i -> east.put("k" + i, "tea"));
        west.catchUp(east);
        east.commit(new RingChange.Leave(east.id(4)));
        rings.until(() -> east.ring(1).members().size() == 3);
        rings.seconds(1);
        east.node(4).stop();

        west.catchUp(east);
        assertEquals("", east.status(west).problem());
    }

    @Test
    void catchingUpWaitsForTheHandoverOfAFormerOwner() {
        SimulatedRegion east = rings.region(
                "east",
                carts(1, KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 1)).spares(1));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        rings.cut(east, west);
        IntStream.range(0, 20).forEach(i -> east.put("k" + i, "tea"));
        CompletableFuture<?> earlier = west.service().catchUp("east", LATE).toCompletableFuture();
        rings.drop(Verb.HANDOVER_REQUEST);
        east.change(east.joining(2));
        rings.links.heal();

        assertHas(west.failToCatchUp(east), "did not catch up");
        assertFalse(earlier.isDone());
        rings.deliverAll();
        rings.await(earlier);
        west.catchUp(east);
        IntStream.range(0, 20).forEach(i -> assertEquals(Set.of("tea"), west.get("k" + i)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredRegionKeepsItsDataAndGetsAgainWhatItHadConfirmed(boolean isDeclared) {
        SimulatedRegion east = rings.region("east", carts(3));
        SimulatedRegion west = rings.region("west", carts(3));
        rings.link(east, west);
        rings.cut(east, west);
        west.put("unsent", "salt");
        west.backUp();
        rings.links.heal();
        east.put("theirs", "tea");
        west.put("own", "milk");
        west.catchUp(east);
        east.catchUp(west);

        west.restore(isDeclared);
        west.catchUp(east);
        assertEquals(
                List.of(Set.of("salt"), Set.of("tea"), Set.of("milk")),
                List.of(west.get("unsent"), west.get("theirs"), west.get("own")));
    }

    @Test
    void aRollbackIsNoticedAlthoughTheNodeStartsWithTheSameGenerationAgain() {
        SimulatedRegion east = rings.region("east", carts(1));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        west.backUp();
        west.restore(false);
        east.put("a", "tea");
        west.catchUp(east);

        rings.cut(east, west);
        west.restore(false);
        rings.links.heal();
        west.catchUp(east);
        assertEquals(Set.of("tea"), west.get("a"));
    }

    @Test
    void aGatewayOutsideTheRingNoticesSuchARollbackToo() {
        SimulatedRegion east = rings.region("east", carts(1));
        SimulatedRegion west = rings.region("west", carts(1).spares(1));
        east.add(RegionLink.to("west", List.of(SimulatedLinks.gatewayOf(west.node(2))), Set.of(KEYSPACE)));
        west.add(west.linkTo(east));
        rings.seconds(4);
        west.node(1).store().backUp();
        for (String key : List.of("a", "b")) {
            east.put(key, "tea");
            west.catchUp(east);
            west.node(1).crash();
            west.node(1).restore();
            west.node(1).restart();
            rings.seconds(5);
        }

        west.catchUp(east);

        assertEquals(Set.of("tea"), west.get("b"));
    }

    @Test
    void oneNodeThatWasRolledBackIsFilledAgain() {
        SimulatedRegion east = rings.region("east", carts(1));
        SimulatedRegion west = rings.region("west", carts(3, KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 1)));
        rings.link(east, west);
        String key = keyWhere(west, owners -> owners.contains(3));
        west.backUp();
        east.put(key, "tea");
        west.catchUp(east);

        west.node(3).crash();
        west.node(3).store().rollBack();
        west.node(3).store().declareLatest();
        west.node(3).restart();
        west.catchUp(east);
        assertEquals(Set.of("tea"), west.get(key));
    }

    @ParameterizedTest
    @EnumSource(
            value = KeyspaceMode.class,
            names = {"CAUSAL", "LAST_WRITE_WINS"})
    void waitingForAWriteThatARestoreHasUndoneFails(KeyspaceMode mode) {
        KeyspaceSettings settings = KeyspaceSettings.of(KEYSPACE, mode, 1);
        SimulatedRegion east = rings.region("east", carts(1, settings));
        SimulatedRegion west = rings.region("west", carts(1, settings));
        rings.link(east, west);
        WriteResult replaced = east.put("a", "milk");
        WriteResult deleted = rings.await(east.keyspace(1).delete(bytes("a"), WriteOptions.overwriting()));
        rings.await(east.service().awaitWrite("west", KEYSPACE, bytes("a"), replaced, SOON));
        rings.await(east.service().awaitWrite("west", KEYSPACE, bytes("a"), deleted, SOON));
        east.backUp();
        rings.cut(east, west);
        WriteResult undone = east.put("a", "tea");
        east.restore(true);
        rings.links.heal();

        assertHas(
                rings.refusal(east.service().awaitWrite("west", KEYSPACE, bytes("a"), undone, Duration.ofSeconds(10))),
                "lost in a restore");
    }

    @Test
    void theLagIsNotZeroWhileAFullSyncIsDueOrAMemberIsDown() {
        SimulatedRegion east = rings.region("east", carts(3));
        SimulatedRegion west = rings.region("west", carts(1));
        east.put("a", "tea");
        east.add(east.linkTo(west));
        rings.seconds(3);
        assertTrue(east.status(west).lagMillis() >= 2_000);

        west.add(west.linkTo(east));
        rings.until(() -> east.status(west).lagMillis() == 0);
        assertEquals(Set.of("tea"), west.get("a"));

        east.node(3).crash();
        assertTrue(east.status(west).lagMillis() > 0);
    }

    @Test
    void theLagIsNotZeroWhenNoMemberAnswersTheSurvey() {
        SimulatedRegion east = rings.region("east", carts(3));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west);
        rings.until(() -> east.status(west).lagMillis() == 0);

        rings.drop(Verb.REGION_REPLY);
        assertTrue(east.status(west).lagMillis() > 0);
    }

    /** Cuts the first two nodes off, and returns a key that neither of them owns. */
    private String separateFromItsOwners(SimulatedRegion region) {
        List<SimulatedNode> nodes =
                region.nodes().stream().map(SimulatedAnnulus::node).toList();
        rings.world.network().partition(nodes.subList(0, 2), nodes.subList(2, 5));
        rings.seconds(10);
        return keyWhere(region, owners -> !owners.contains(1) && !owners.contains(2));
    }
}
