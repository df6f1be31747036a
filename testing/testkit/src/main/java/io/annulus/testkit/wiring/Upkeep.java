package io.annulus.testkit.wiring;

import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import java.util.Objects;

/**
 * What a simulated node does by itself about its data.
 *
 * @param repair how owners compare and heal what they hold
 * @param tombstones when they go
 * @param readmitSeconds after which it takes its own place anew when it lost its data; 0 for never
 */
public record Upkeep(RepairConfig repair, TombstoneConfig tombstones, int readmitSeconds) {

    /** As in production, but that a node which lost its data waits for an operator. */
    public static final Upkeep USUAL = new Upkeep(RepairConfig.defaults(), TombstoneConfig.defaults(), 0);

    public Upkeep {
        Objects.requireNonNull(repair, "repair");
        Objects.requireNonNull(tombstones, "tombstones");
    }

    /** The same with another way to compare. */
    public Upkeep with(RepairConfig other) {
        return new Upkeep(other, tombstones, readmitSeconds);
    }
}
