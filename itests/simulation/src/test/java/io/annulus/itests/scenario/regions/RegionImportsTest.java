package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.KEYSPACE;
import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.internal.transfer.ImportTarget;
import io.annulus.internal.transfer.ReceivedDeletes;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.RestoredData;
import io.annulus.spi.ring.AgreedValues;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A region that is restored from an exact export neither keeps nor takes deleted keys in silence. */
class RegionImportsTest extends RegionExports {
    private static final String MISSED_PURGE = "may hold keys that region east has deleted";

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void anExportFromBeforeAPurgeDoesNotCatchUp(Direction direction, boolean linksFirst) throws Exception {
        share(direction);
        export(west);
        east.purge("gone");
        restoreWest(direction, linksFirst);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
        assertEquals(Set.of(), east.get("gone"));
    }

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void anExportFromAfterThePurgeCatchesUpAndPurgesAgain(Direction direction, boolean linksFirst) throws Exception {
        share(direction);
        east.put("kept", "milk");
        east.purge("gone");
        export(west);
        restoreWest(direction, linksFirst);

        west.catchUp(east);
        assertEquals(Set.of("milk"), west.get("kept"));
        east.purge("kept");
    }

    @ParameterizedTest
    @CsvSource({"BOTH, false", "SEND, false", "SEND, true"})
    void aNewClusterAssumesPurgesBeforeItsExport(Direction direction, boolean hasImported) throws Exception {
        SimulatedRegion successor = rings.region("successor", setup());
        if (hasImported) {
            east.put("early", "salt");
            export(east);
            merge(successor);
            Files.delete(file());
        }
        shareAndDetach(direction);
        east.put("kept", "milk");
        east.purge("gone");
        export(east);

        merge(successor);
        rings.link(successor, west);
        rings.seconds(30);

        assertEquals(List.of(Set.of(), Set.of("milk")), List.of(successor.get("gone"), successor.get("kept")));
        assertEquals(LinkStatus.State.REFUSED, west.status(successor).state());
    }

    @Test
    void aMergeThatIsYoungerThanThePurgesNeedsNoVote() throws Exception {
        share(Direction.SEND);
        east.put("kept", "milk");
        east.purge("gone");
        export(west);
        long epoch = west.ring(1).epoch();

        merge(west);

        assertEquals(epoch, west.ring(1).epoch());
    }

    @ParameterizedTest
    @CsvSource({"-1, true", "0, true", "1, false"})
    void anExportIsRestoredDataUnlessItBeganAfterTheTruncation(long laterMillis, boolean isRestored) {
        west.await(west.annulus(1).truncate(KEYSPACE));
        rings.seconds(1);
        long truncatedMillis =
                Generation.of(AgreedValues.of(west.ring(1)), KEYSPACE).millis();

        west.await(((ImportTarget) west.keyspace(1).records())
                .announceImport(truncatedMillis + laterMillis, ReceivedDeletes.ALL));

        assertEquals(
                isRestored,
                RestoredData.of(AgreedValues.of(west.ring(1)), KEYSPACE).isPresent());
    }

    @Test
    void oldValuesThatArriveBeforeTheirImportAreHeldOnlyUntilThen() throws Exception {
        east.put("kept", "milk");
        east.put("gone", "tea");
        east.purge("gone");
        export(east);
        west.await(((ImportTarget) west.keyspace(1).records())
                .announceImport(west.node(1).clock().millis(), ReceivedDeletes.ALL));
        rings.link(east, west, Direction.SEND);
        rings.seconds(10);
        assertEquals(Set.of(), west.get("kept"));

        merge(west);
        rings.seconds(30);

        west.catchUp(east);
        assertEquals(LinkStatus.State.UP, east.status(west).state());
    }

    @Test
    void aMergeHoldsBackNoValueOfALinkThatLags() throws Exception {
        share(Direction.BOTH);
        rings.cut(east, west);
        east.put("late", "rice");
        rings.seconds(60);
        export(west);
        merge(west);
        rings.links.heal();
        rings.seconds(15);

        assertEquals(Set.of("rice"), west.get("late"));
    }

    @ParameterizedTest
    @CsvSource({"SEND, false", "SEND, true", "BOTH, false", "BOTH, true"})
    void anExportFromBehindACutDoesNotCatchUp(Direction direction, boolean linksFirst) throws Exception {
        exportWithoutADelete(direction);

        restoreWest(direction, linksFirst);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
    }

    /** Earlier releases write such files. */
    @ParameterizedTest
    @CsvSource({"SEND", "BOTH"})
    void aFileThatDoesNotSayWhichDeletesItHasIsChecked(Direction direction) throws Exception {
        exportWithoutADelete(direction);
        forgetDeletes();

        merge(west);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
    }

    @Test
    void anExportOfADetachedRegionDoesNotCatchUp() throws Exception {
        share(Direction.SEND);
        east.detach(west);
        west.detach(east);
        east.purge("gone");
        export(west);
        rings.link(east, west, Direction.SEND);

        restoreWest(Direction.SEND, true);

        assertHas(west.failToCatchUp(east), MISSED_PURGE);
    }

    private void restoreWest(Direction direction, boolean linksFirst) throws IOException, InterruptedException {
        west.detach(east);
        west.await(west.annulus(1).truncate(KEYSPACE));
        rings.seconds(1);
        if (linksFirst) {
            west.add(west.linkTo(east).with(direction.opposite()));
            rings.seconds(10);
            west.catchUp(east);
            merge(west);
        } else {
            merge(west);
            west.add(west.linkTo(east).with(direction.opposite()));
        }
        rings.seconds(30);
    }
}
