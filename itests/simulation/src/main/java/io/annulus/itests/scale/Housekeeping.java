package io.annulus.itests.scale;

import io.annulus.itests.figures.Figure;
import io.annulus.itests.figures.Measurement;
import java.util.List;

/**
 * Purge, clean-up and retirement in a ring in which 1 % of the members stay down, while a node joins every hour. Time is scaled.
 *
 * @param size the number of founders, at least 8
 * @param linkedSize the size of a region that shares the keyspace and has two owners of some arcs down; 0 for none
 */
public record Housekeeping(int size, int linkedSize) implements Measurement {

    @Override
    public String name() {
        return linkedSize == 0 ? "housekeeping" : "linked-housekeeping";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        return List.of(new HousekeepingRun(seed, size, linkedSize).run());
    }
}
