package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.carts;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.region.RegionLink.Direction;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whichever of three regions leads a purge, none that only receives may seem to have missed it. */
class PurgeOrderTest {
    /** So slow that greetings often fall between the steps of a purge. */
    private final SimulatedRegions rings = new SimulatedRegions(1, Duration.ofMillis(300));

    @ParameterizedTest
    @CsvSource({
        "SEND, BOTH, SEND",
        "SEND, BOTH, BOTH",
        "SEND, SEND, SEND",
        "SEND, SEND, RECEIVE",
        "SEND, SEND, BOTH",
        "BOTH, BOTH, RECEIVE"
    })
    void purgesNeedNoAcceptance(Direction eastToNorth, Direction eastToSouth, Direction southToNorth) {
        SimulatedRegion east = rings.region("east", carts(1));
        SimulatedRegion north = rings.region("north", carts(1));
        SimulatedRegion south = rings.region("south", carts(1));
        rings.link(east, north, eastToNorth);
        rings.link(east, south, eastToSouth);
        rings.link(south, north, southToNorth);

        for (int round = 0; round < 10; round++) {
            east.put("key" + round, "tea");
            east.purge("key" + round);
        }

        rings.seconds(30);
        assertEquals(
                List.of("", "", ""),
                List.of(
                        north.status(east).problem(),
                        north.status(south).problem(),
                        south.status(north).problem()));
    }
}
