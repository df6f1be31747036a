package io.annulus.itests.general;

import static io.annulus.itests.general.BackupRing.assertHas;
import static io.annulus.itests.general.BackupRing.hourly;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.rig.sim.SimulatedRing;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A backup carries the purges of its keyspaces, so that no link brings a deleted key back after its restore. */
@Tag("slow")
class RegionBackupsTest {
    private static final TombstoneConfig PERIODS = new TombstoneConfig(40_000, 6_000, 20_000);

    private final SimulatedRegions rings = new SimulatedRegions();

    private final BackupRing backups = new BackupRing();

    @TempDir
    Path directory;

    @AfterEach
    void endThreads() {
        backups.close();
    }

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void aRegionThatIsRestoredFromBeforeAPurgeDoesNotCatchUp(RegionLink.Direction direction, boolean linksFirst) {
        SimulatedRegion east = region("east");
        SimulatedRegion west = withBackups("west");
        rings.link(east, west, direction);
        east.put("gone", "tea");
        west.catchUp(east);
        Path backup = backups.create(1).path();
        east.purge("gone");

        west.detach(east);
        west.await(west.annulus(1).truncate(west.keyspaceName()));
        if (linksFirst) {
            west.add(west.linkTo(east).with(direction.opposite()));
            rings.seconds(10);
            west.catchUp(east);
        }
        backups.restore(1, backup);
        west.add(west.linkTo(east).with(direction.opposite()));
        rings.seconds(30);

        assertHas(west.failToCatchUp(east), "may hold keys that region east has deleted");
        assertEquals(Set.of(), east.get("gone"));
    }

    @ParameterizedTest
    @EnumSource(names = {"SEND", "BOTH"})
    void aRegionThatIsRestoredFromAfterThePurgeCatchesUpAndPurgesAgain(RegionLink.Direction direction) {
        SimulatedRegion east = region("east");
        SimulatedRegion west = withBackups("west");
        rings.link(east, west, direction);
        east.put("gone", "tea");
        east.put("kept", "milk");
        east.purge("gone");
        Path backup = backups.create(1).path();
        west.detach(east);
        west.await(west.annulus(1).truncate(west.keyspaceName()));

        backups.restore(1, backup);
        west.add(west.linkTo(east).with(direction.opposite()));
        rings.seconds(15);

        west.catchUp(east);
        assertEquals(Set.of("milk"), west.get("kept"));
        east.purge("kept");
    }

    @Test
    void aNewClusterChecksOldValuesAgainstThePurgesOfItsBackup() {
        SimulatedRegion east = withBackups("east");
        SimulatedRegion west = region("west");
        rings.link(east, west);
        east.put("gone", "tea");
        east.put("kept", "milk");
        west.catchUp(east);
        east.detach(west);
        west.detach(east);
        east.purge("gone");
        Path backup = backups.create(1).path();
        east.all().forEach(node -> east.node(node).die());

        SimulatedRegion successor = withBackups("successor");
        backups.restore(1, backup);
        rings.link(successor, west);
        rings.seconds(30);

        assertEquals(List.of(Set.of(), Set.of("milk")), List.of(successor.get("gone"), successor.get("kept")));
        assertEquals(LinkStatus.State.REFUSED, west.status(successor).state());
    }

    private SimulatedRegion region(String name) {
        return rings.region(name, SimulatedRing.of(2).tombstones(PERIODS));
    }

    private SimulatedRegion withBackups(String name) {
        SimulatedRegion region =
                rings.region(name, SimulatedRing.of(2).tombstones(PERIODS).seams(backups.services));
        backups.serve(region, node -> hourly(directory, 2));
        backups.lastGood(1);
        return region;
    }
}
