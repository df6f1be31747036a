package io.annulus.itests.scenario.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.region.RegionLink.Direction;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.spi.ring.AgreedValues;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The deletes of a region that only receives reach no other region, so only its own exports have them. */
class OneWayMergesTest extends RegionExports {
    private static final String REASON = "never sent its deletes";

    @Test
    void theSendersExportIsNotMergedAfterTheReceiversPurge() throws Exception {
        shareAndDetach(Direction.SEND);
        west.put("kept", "milk");
        west.purge("gone");
        export(east);

        assertEquals("west", AgreedValues.of(west.ring(1)).all().get("one-way/east/carts"), "as frozen with format 11");
        assertRefused(west, REASON, () -> merge(west));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norIsThatOfAnotherReceiver(boolean isDetached) throws Exception {
        SimulatedRegion north = rings.region("north", setup());
        rings.link(east, north, Direction.SEND);
        share(Direction.SEND);
        north.catchUp(east);
        if (isDetached) {
            north.detach(east);
        }
        west.detach(east);
        west.put("kept", "milk");
        west.purge("gone");
        export(north);

        assertRefused(west, "could bring deleted keys back", () -> merge(west));
    }

    @Test
    void aReceiverMergesItsOwnExportFromBeforeItWasDetached() throws Exception {
        share(Direction.SEND);
        west.put("kept", "milk");
        west.delete("gone");
        rings.seconds(60);
        export(west);
        west.detach(east);
        west.until("the purge", () -> west.hasPurged("gone"));

        merge(west);

        assertEquals(Set.of(), west.get("gone"));
    }

    @Test
    void aReceiverThatHasPurgedNothingMergesTheSendersExport() throws Exception {
        shareAndDetach(Direction.SEND);
        east.put("late", "milk");
        west.delete("gone");
        export(east);

        merge(west);

        assertEquals(Set.of("milk"), west.get("late"));
        assertEquals(Set.of(), west.get("gone"));
    }

    @Test
    void theLastExportOfALostTwoWayRegionIsMerged() throws Exception {
        share(Direction.BOTH);
        east.put("kept", "milk");
        west.delete("gone");
        healAndPurge();
        export(east);
        west.detach(east);

        merge(west);

        assertEquals(Set.of(), west.get("gone"));
    }
}
