package io.annulus.rig.sim;

import io.annulus.api.region.RegionLink;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.SimulatedLinks;
import java.time.Duration;

/** A world of several rings, and the connections between them. */
public final class SimulatedRegions extends WorldDriver {

    public final SimulatedLinks links;

    /** With the seed of the property {@code annulus.seed}, or 1, and round trips of 80 ms. */
    public SimulatedRegions() {
        this(Long.getLong("annulus.seed", 1), Duration.ofMillis(80));
    }

    public SimulatedRegions(long seed, Duration roundTrip) {
        super(new SimulatedWorld(seed), USUAL_LIMIT, USUAL_POLL);
        links = new SimulatedLinks(world, roundTrip);
    }

    /** Starts a region, and gives it five seconds to form its ring. */
    public SimulatedRegion region(String name, RingSetup setup) {
        SimulatedRegion region = new SimulatedRegion(setup.in(world, name).linkedBy(links));
        seconds(5);
        return region;
    }

    public void link(SimulatedRegion one, SimulatedRegion other) {
        link(one, other, RegionLink.Direction.BOTH);
    }

    /** Adds the link on both sides, and gives it four seconds to connect. */
    public void link(SimulatedRegion one, SimulatedRegion other, RegionLink.Direction direction) {
        one.add(one.linkTo(other).with(direction));
        other.add(other.linkTo(one).with(direction.opposite()));
        seconds(4);
    }

    /** Cuts both directions. */
    public void cut(SimulatedRegion one, SimulatedRegion other) {
        links.set(one.name(), other.name(), true);
        links.set(other.name(), one.name(), true);
    }
}
