package io.annulus.itests.simulation;

import static io.annulus.itests.simulation.LinkedRings.KEYSPACE;
import static io.annulus.itests.simulation.LinkedRings.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.message.Verb;
import io.annulus.api.region.RegionLink;
import io.annulus.itests.simulation.LinkedRings.Region;
import io.annulus.spi.region.RegionRequest;
import java.util.Collections;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Links at feature level 2, and across the upgrade. */
class RegionUpgradeTest {
    private static final int PURGE_SECONDS = 90;

    private final LinkedRings rings = new LinkedRings();
    private Region east;
    private Region west;

    @BeforeEach
    void linkAtTheSecondLevel() {
        rings.featureLevel = FeatureLevel.SECOND;
        east = rings.region("east", 3);
        west = rings.region("west", 1);
        rings.link(east, west);
        east.put("gone", "tea");
        east.put("kept", "milk");
        west.catchUp(east);
    }

    @Test
    void aDetachedRegionIsRefusedAndNoNewMessageIsSent() {
        rings.world.network().deliverOnly((from, message) -> {
            assertFalse(message.verb() == Verb.PURGED_REQUEST
                    || message instanceof RegionRequest request && request.kind() == RegionRequest.Kind.PRESENCE);
            return true;
        });
        east.delete("gone");
        rings.seconds(PURGE_SECONDS);
        east.catchUp(west);
        assertHas(
                rings.failure(
                        east.service().add("east", east.linkTo(west).with(KEYSPACE, RegionLink.Direction.SEND), false)),
                "needs feature level 3");
        RegionLink many = RegionLink.to(
                "west", Collections.nCopies(17, east.linkTo(west).gateways().get(0)), Set.of(KEYSPACE));
        assertHas(rings.failure(east.service().add("east", many, false)), "(it has 17) needs feature level 3");

        east.detach(west);
        east.add(east.linkTo(west));
        rings.seconds(4);
        assertHas(west.status(east).problem(), "had detached it");
    }

    @Test
    void aRegionThatWasDetachedUnknowinglyDoesNotCatchUp() {
        east.detach(west);
        east.purge("gone");
        east.add(east.linkTo(west));

        assertHas(west.failToCatchUp(east), "had detached it");
        assertNotEquals(0, east.status(west).lagMillis());
    }

    @Test
    void aSecondRestoreFromOneBackupIsNoticed() {
        west.backUp();
        restoreAndAccept();
        east.put("later", "salt");
        west.catchUp(east);

        rings.cut(east, west);
        restoreAndAccept();
        rings.links.heal();
        west.catchUp(east);
        assertEquals(Set.of("salt"), west.get("later"));
    }

    private void restoreAndAccept() {
        west.restore(true);
        rings.seconds(1);
        west.accept(west.linkTo(east));
    }

    private void backUpAndPurgeWithoutTrace() {
        west.backUp();
        east.detach(west);
        east.purge("gone");
        west.detach(east);
        west.purge("gone");
        east.accept(east.linkTo(west));
        west.accept(west.linkTo(east));
    }

    @Test
    void aRestoredRegionSendsNothingToOneThatCannotCheckIt() {
        backUpAndPurgeWithoutTrace();

        west.restore(true);
        rings.seconds(10);
        assertEquals(Set.of(), east.get("gone"));
        assertHas(west.failToCatchUp(east), "cannot check below feature level 3");

        west.upgrade();
        assertHas(west.failToCatchUp(east), "cannot check below feature level 3");
        east.upgrade();
        assertHas(east.failToCatchUp(west), "could bring deleted keys back");
        assertEquals(Set.of(), east.get("gone"));
    }

    @Test
    void aGatewayOfTheSecondReleaseTakesWritesButHoldsUpThePurge() {
        rings.secondRelease.add(west.node(0));
        west.node(0).stop();
        west.node(0).restart();
        east.upgrade();

        east.delete("gone");
        east.put("later", "salt");
        west.catchUp(east);
        rings.seconds(PURGE_SECONDS);

        assertEquals(Set.of("salt"), west.get("later"));
        assertEquals(0, east.status(west).lagMillis());
        assertFalse(east.hasPurged("gone"));
    }

    @Test
    void whatWasPurgedBeforeTheUpgradeStaysDeleted() {
        backUpAndPurgeWithoutTrace();
        east.upgrade();
        east.catchUp(west);

        west.restore(true);
        assertHas(east.failToCatchUp(west), "could bring deleted keys back");
        assertHas(west.failToCatchUp(east), "purged without this region");
        assertNotEquals(0, east.status(west).lagMillis());
        assertEquals(Set.of(), east.get("gone"));
    }

    @Test
    void tombstonesStayUntilAllRegionsCanRecordTheirPurge() {
        west.upgrade();
        west.backUp();
        east.delete("gone");
        rings.seconds(PURGE_SECONDS);

        west.restore(true);
        east.catchUp(west);
        west.catchUp(east);

        assertEquals(Set.of(), east.get("gone"));
        assertEquals(Set.of(), west.get("gone"));
        east.upgrade();
        west.purge("kept");
    }

    @Test
    void aBackupFromBeforeTheUpgradeKnowsThatItMissedAPurge() {
        west.backUp();
        east.upgrade();
        west.upgrade();
        east.purge("gone");

        west.restore(true);

        assertHas(west.failToCatchUp(east), "kv:upgrade --commit");
        west.upgrade();
        assertHas(west.failToCatchUp(east), "purged without this region");
    }
}
