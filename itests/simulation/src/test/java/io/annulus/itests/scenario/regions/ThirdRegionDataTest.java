package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.KEYSPACE;
import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.region.RegionLink.Direction;
import io.annulus.api.ring.Token;
import io.annulus.regions.message.Utf8;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** North gets a value from west that east has deleted and purged. It must then not count as caught up with east. */
@Tag("slow")
class ThirdRegionDataTest {
    private static final String DOUBT = "that region east has deleted and purged";

    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(1));
    private final SimulatedRegion west = rings.region("west", carts(1));
    private final SimulatedRegion north = rings.region("north", carts(3));

    /** What happens between the filling of north and its first contact with east. */
    enum Meanwhile {
        NOTHING,
        WEST_PURGES,
        WEST_IS_DETACHED,
        WEST_IS_FILLED_AGAIN
    }

    @BeforeEach
    void shareKeys() {
        rings.link(east, west);
        List.of("gone", "kept", "other").forEach(key -> Carts.add(east, key, "tea"));
        west.catchUp(east);
    }

    @ParameterizedTest
    @EnumSource(Meanwhile.class)
    void aRegionThatAlsoSendsWaitsUntilTheValueIsDeleted(Meanwhile event) {
        fillFromWestThenLinkEast(Direction.BOTH, event);

        north.delete("gone");

        north.catchUp(east);
        assertEquals(List.of(Set.of(), Set.of("tea")), List.of(east.get("gone"), north.get("kept")));
    }

    @ParameterizedTest
    @EnumSource(Meanwhile.class)
    void aRegionThatOnlyReceivesWaitsForAnAcceptance(Meanwhile event) {
        fillFromWestThenLinkEast(Direction.SEND, event);
        assertHas(north.status(east).problem(), "kv:region add east --accept-old-data");

        north.accept(north.linkTo(east).with(Direction.RECEIVE));

        north.catchUp(east);
    }

    @Test
    @Tag("thorough")
    void aRefilledSenderWhoseClocksAreBehindCannotVouch() {
        List.of(east, west).forEach(region -> region.node(1).skewWall(Duration.ofMinutes(-10)));
        rings.seconds(600);

        fillFromWestThenLinkEast(Direction.SEND, Meanwhile.WEST_IS_FILLED_AGAIN);
    }

    @Test
    void norCanItIfTheReceiversClocksWereAheadWhenItWasEmpty() {
        purgeWithoutWest();
        north.all().forEach(i -> north.node(i).skewWall(Duration.ofHours(1)));
        rings.seconds(60);
        rings.link(west, north, Direction.SEND);
        north.all().forEach(i -> north.node(i).skewWall(Duration.ZERO));
        fillWestAgain(Direction.SEND);

        rings.link(east, north, Direction.SEND);

        assertDoubt();
    }

    @Test
    void norCanANewRingUnderTheSendersName() {
        purgeWithoutWest();
        rings.link(west, north, Direction.SEND);
        north.catchUp(west);
        west.node(1).crash();
        west.node(1).wipe();
        west.node(1).restart();
        rings.seconds(10);
        west.put("own", "milk");
        rings.link(east, west);
        west.add(west.linkTo(north).with(Direction.SEND));
        west.catchUp(east);

        rings.link(east, north, Direction.SEND);

        assertDoubt();
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,false", "true,true", "false,true"})
    @Tag("thorough")
    void norCanASenderThatWasRestored(boolean isDeclared, boolean acceptsOldData) {
        east.purge("gone");
        west.add(west.linkTo(north).with(Direction.SEND));
        west.backUp();
        east.put("gone", "tea");
        west.catchUp(east);
        purgeWithoutWest();
        north.add(north.linkTo(west).with(Direction.RECEIVE));
        north.catchUp(west);
        west.restore(isDeclared);
        if (acceptsOldData) {
            west.accept(west.linkTo(east));
        }
        east.add(east.linkTo(west));
        west.catchUp(east);

        rings.link(east, north, Direction.SEND);

        assertDoubt();
    }

    @Test
    void norCanASenderThatWasRolledBackToAnEmptyKeyspace() {
        purgeWithoutWest();
        SimulatedRegion south = rings.region("south", carts(1));
        rings.link(south, north, Direction.SEND);
        south.backUp();
        rings.link(west, south);
        south.catchUp(west);
        south.add(south.linkTo(north).with(Direction.SEND));
        north.catchUp(south);
        west.detach(south);
        south.restore(false);

        rings.link(east, south);
        rings.link(east, north, Direction.SEND);

        assertDoubt();
    }

    @Test
    void norCanASenderThatLostTheValueBeforeItWasChecked() {
        purgeWithoutWest();
        west.purge("other");
        east.delete("other");
        SimulatedRegion south = rings.region("south", carts(1));
        rings.link(west, south);
        rings.seconds(10);
        rings.link(south, north, Direction.SEND);
        north.catchUp(south);
        south.detach(west);
        south.node(1).disk().drop(KEYSPACE, Token.of(Utf8.bytes("gone")), Utf8.bytes("gone"));

        rings.link(east, south);
        rings.link(east, north, Direction.SEND);

        assertDoubt();
    }

    @Test
    void norCanASenderThatWasCheckedWhileItsLinkHadAnotherDirection() {
        purgeWithoutWest();
        rings.link(west, north, Direction.SEND);
        north.catchUp(west);
        west.add(west.linkTo(north));
        west.node(1).disk().drop(KEYSPACE, Token.of(Utf8.bytes("gone")), Utf8.bytes("gone"));
        rings.link(east, west);
        rings.seconds(30);

        west.add(west.linkTo(north).with(Direction.SEND));
        rings.link(east, north, Direction.SEND);

        assertDoubt();
    }

    @Test
    void aValueThatASenderHasAcceptedFlowsUntilItIsDeletedThere() {
        purgeWithoutWest();
        east.add(east.linkTo(west).with(Direction.SEND));
        west.accept(west.linkTo(east).with(Direction.RECEIVE));
        rings.seconds(30);
        rings.link(west, north, Direction.SEND);
        rings.link(east, north, Direction.SEND);
        north.catchUp(east);
        assertEquals(List.of(Set.of("tea"), Set.of("tea")), List.of(west.get("gone"), north.get("gone")));

        west.delete("gone");

        rings.seconds(5);
        assertEquals(Set.of(), north.get("gone"));
    }

    @Test
    void aNewSenderCanVouchIfItWasFilledFirst() {
        east.purge("gone");
        SimulatedRegion south = rings.region("south", carts(1));
        rings.link(east, south);
        rings.seconds(10);
        rings.link(south, north, Direction.SEND);

        rings.link(east, north, Direction.SEND);

        north.catchUp(east);
        north.catchUp(south);
        assertEquals(List.of(Set.of(), Set.of("tea")), List.of(north.get("gone"), north.get("kept")));
    }

    @Test
    void aFormerSenderRaisesADoubtAfterItsLinkWasReversed() {
        purgeWithoutWest();
        rings.link(west, north, Direction.SEND);
        north.catchUp(west);
        north.add(north.linkTo(west).with(Direction.SEND));
        rings.link(east, north, Direction.SEND);
        assertDoubt();

        north.accept(north.linkTo(east).with(Direction.RECEIVE));
        north.catchUp(east);
    }

    @Test
    void aNewRegionNeedsNoAcceptanceToSendToAnOldReceiver() {
        rings.link(east, north, Direction.SEND);
        east.detach(west);
        east.purge("gone");
        SimulatedRegion south = rings.region("south", carts(3));

        rings.link(south, north, Direction.SEND);
        rings.link(east, south);
        rings.seconds(30);

        north.catchUp(south);
        east.purge("other");
        assertEquals(List.of(Set.of(), Set.of("tea")), List.of(north.get("other"), north.get("kept")));
    }

    @Test
    void aFormerReceiverRaisesNoDoubt() {
        east.purge("gone");
        SimulatedRegion old = rings.region("south", carts(1));
        rings.link(old, north, Direction.SEND);
        old.put("own", "milk");
        old.detach(north);

        rings.link(east, old, Direction.SEND);

        old.catchUp(east);
        assertEquals(Set.of("tea"), old.get("kept"));
    }

    @Test
    void theAdvisedOrderOfLinksNeedsNoAcceptanceBesideARefilledSender() {
        purgeWithoutWest();
        rings.link(west, north, Direction.SEND);
        north.detach(west);
        fillWestAgain(Direction.SEND);
        rings.await(north.annulus(1).truncate(KEYSPACE));

        rings.link(east, north, Direction.SEND);
        rings.seconds(10);
        north.add(north.linkTo(west).with(Direction.RECEIVE));

        north.catchUp(east);
        north.catchUp(west);
        assertEquals(Set.of(), north.get("gone"));
    }

    @Test
    void aTruncationEndsTheDoubt() {
        fillFromWestThenLinkEast(Direction.SEND, Meanwhile.WEST_IS_DETACHED);

        north.detach(east);
        rings.await(north.annulus(1).truncate(KEYSPACE));
        north.add(north.linkTo(east).with(Direction.RECEIVE));

        north.catchUp(east);
        assertEquals(List.of(Set.of(), Set.of("tea")), List.of(north.get("gone"), north.get("kept")));
    }

    @Test
    void aLinkThatIsAddedFirstButConnectsLastIsCheckedToo() {
        purgeWithoutWest();
        north.add(north.linkTo(east));
        rings.link(west, north);
        north.catchUp(west);

        east.add(east.linkTo(north));

        assertDoubt();
    }

    @Test
    void theLaterTimeOfADetachedRegionDoesNotHideWhatARestoredOneHasMissed() {
        rings.link(east, north);
        rings.link(west, north);
        rings.seconds(20);
        north.backUp();
        north.detach(west);
        west.detach(north);
        purgeWithoutWest();
        west.purge("other");
        north.restore(true);

        west.accept(west.linkTo(north));
        north.catchUp(west);

        assertDoubt();
    }

    @ParameterizedTest
    @EnumSource(names = {"BOTH", "SEND"})
    void aNewRegionNeedsNoAcceptanceIfItsSendersHavePurgedTogether(Direction direction) {
        SimulatedRegion former = rings.region("south", carts(1));
        rings.link(west, former);
        west.detach(former);
        east.purge("gone");

        north.add(north.linkTo(east).with(direction.opposite()));
        rings.link(west, north, direction);
        east.add(east.linkTo(north).with(direction));

        north.catchUp(east);
        north.catchUp(west);
        assertEquals(List.of(Set.of(), Set.of("tea")), List.of(north.get("gone"), north.get("kept")));
        east.purge("other");
    }

    @Test
    void aRegionThatHasNeverMetEastCannotVouch() {
        purgeWithoutWest();
        west.purge("other");
        SimulatedRegion south = rings.region("south", carts(1));
        rings.link(west, south);
        rings.seconds(10);
        rings.link(south, north, Direction.SEND);
        rings.seconds(10);
        east.delete("other");

        rings.link(east, north, Direction.SEND);

        assertDoubt();
    }

    @Test
    void aReceiverWithAFormerSenderNeedsNoAcceptanceToReturn() {
        rings.link(east, north, Direction.SEND);
        rings.link(west, north, Direction.SEND);
        north.detach(west);
        west.detach(north);
        east.purge("gone");

        north.detach(east);
        rings.link(east, north, Direction.SEND);

        north.catchUp(east);
        assertEquals(Set.of(), north.get("gone"));
    }

    @Test
    void twoNewReceiversCannotVouchForEachOther() {
        east.purge("gone");
        SimulatedRegion south = rings.region("south", carts(1));
        rings.link(north, south);

        rings.link(east, north, Direction.SEND);
        rings.link(east, south, Direction.SEND);
        north.accept(north.linkTo(east).with(Direction.RECEIVE));
        assertHas(south.failToCatchUp(east), DOUBT);

        south.accept(south.linkTo(east).with(Direction.RECEIVE));

        south.catchUp(east);
        north.catchUp(east);
        assertEquals(List.of(Set.of("tea"), Set.of("tea")), List.of(north.get("kept"), south.get("kept")));
    }

    private void fillFromWestThenLinkEast(Direction direction, Meanwhile event) {
        purgeWithoutWest();
        rings.link(west, north, direction);
        north.catchUp(west);
        switch (event) {
            case NOTHING -> {}
            case WEST_PURGES -> west.purge("other");
            case WEST_IS_DETACHED -> north.detach(west);
            case WEST_IS_FILLED_AGAIN -> fillWestAgain(direction);
        }
        if (event == Meanwhile.WEST_PURGES) {
            east.delete("other");
        }
        rings.link(east, north, direction);
        assertDoubt();
    }

    private void fillWestAgain(Direction direction) {
        west.detach(north);
        rings.await(west.annulus(1).truncate(KEYSPACE));
        rings.link(east, west);
        rings.seconds(10);
        west.add(west.linkTo(north).with(direction));
    }

    private void purgeWithoutWest() {
        east.detach(west);
        west.detach(east);
        east.purge("gone");
    }

    private void assertDoubt() {
        rings.seconds(30);
        assertEquals(Set.of("tea"), north.get("gone"));
        assertHas(north.failToCatchUp(east), DOUBT);
    }
}
