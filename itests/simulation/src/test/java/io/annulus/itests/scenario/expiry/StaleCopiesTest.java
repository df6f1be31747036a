package io.annulus.itests.scenario.expiry;

import static io.annulus.itests.scenario.expiry.ExpiringRings.DEAD_SECONDS;
import static io.annulus.itests.scenario.expiry.ExpiringRings.DECIDED;
import static io.annulus.itests.scenario.expiry.ExpiringRings.LATEST;
import static io.annulus.itests.scenario.expiry.ExpiringRings.TTL_MILLIS;
import static io.annulus.itests.scenario.expiry.ExpiringRings.countKeys;
import static io.annulus.itests.scenario.expiry.ExpiringRings.limited;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ReadOptions;
import io.annulus.api.Session;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.region.RegionLink;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deleted value does not return after its tombstone was dropped, wherever a copy has survived. */
@Tag("slow")
class StaleCopiesTest {
    private static final byte[] KEY = bytes("session");

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void notFromAnOwnerThatMissedTheDelete(String mode) {
        SimulatedRing ring = limited(3, mode).storage(StoreKind.LSM::useIn).start();
        ring.put(3, KEY, "old", WriteOptions.defaults());
        ring.until(() -> ring.holds(3, KEY));
        ring.stop(3);
        deleteAndDrop(ring, 1);

        ring.restart(3);

        assertAbsentAndWritable(ring);
    }

    @Test
    void notFromAHint() {
        SimulatedRing ring = limited(4, LATEST).start();
        List<Integer> owners = ring.owners(KEY);
        int holder = ring.except(owners).get(0);
        ring.stop(owners.get(2));
        ring.awaitAllUp();
        ring.put(holder, KEY, "old", WriteOptions.acks(3).withSloppy(true));
        ring.until("the hint", () -> ring.annulus(holder).status().hints().records() > 0);
        ring.stop(holder);
        ring.restart(owners.get(2));
        deleteAndDrop(ring, owners.get(0));

        ring.restart(holder);
        ring.until("the handoff", () -> ring.annulus(holder).status().hints().records() == 0);

        assertAbsentAndWritable(ring);
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void notFromSnapshots(String mode) {
        SimulatedRing ring = limited(3, mode).storage(StoreKind.LSM::useIn).start();
        ring.put(1, KEY, "old", WriteOptions.defaults());
        ring.backUp();
        deleteAndDrop(ring, 1);

        ring.restoreAll();
        ring.awaitSteady();

        assertAbsentAndWritable(ring);
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void notFromTheRecordsOfABackup(String mode) {
        SimulatedRing ring = limited(1, mode).start();
        ring.put(1, KEY, "old", WriteOptions.defaults());
        StoredRecord saved =
                ring.keyspace(1).records().open(KEY, ring.table(1).read(KEY).orElseThrow());
        deleteAndDrop(ring, 1);

        ring.await(ring.keyspace(1).records().join(List.of(Map.entry(KEY, saved.record()))))
                .forEach(KeyResult::orElseThrow);
        ring.await(ring.keyspace(1).records().overwrite(List.of(saved))).forEach(KeyResult::orElseThrow);

        assertAbsentAndWritable(ring);
    }

    @ParameterizedTest
    @CsvSource({LATEST + ",false", LATEST + ",true", DECIDED + ",false", DECIDED + ",true"})
    void notFromARegionThatWasCutOffOrRestored(String mode, boolean isRestored) {
        SimulatedRegions world = new SimulatedRegions();
        SimulatedRegion east = world.region("east", limited(1, mode));
        SimulatedRegion west = world.region("west", limited(1, mode));
        world.link(east, west, mode.equals(LATEST) ? RegionLink.Direction.BOTH : RegionLink.Direction.SEND);
        east.put("session", "old");
        west.catchUp(east);
        assertEquals(Set.of("old"), west.get("session"));
        west.backUp();
        world.cut(east, west);
        deleteAndDrop(east, 1);

        world.links.heal();
        if (isRestored) {
            west.restore(true);
        }
        west.catchUp(east);

        assertEquals(Set.of(), west.get("session"));
        assertAbsentAndWritable(east);
        west.catchUp(east);
        assertEquals(Set.of("new"), west.get("session"));
    }

    @ParameterizedTest
    @ValueSource(strings = {LATEST, DECIDED})
    void sessionsWatchesAndFeedsGoOnWithoutTheRecord(String mode) {
        SimulatedRing ring =
                limited(3, mode).set("annulus.keyspace-default/feed", true).start();
        Session session = Session.begin();
        List<List<String>> seen = new ArrayList<>();
        FeedCursor cursor =
                ring.await(ring.keyspace(2).changes(FeedCursor.now())).next();
        ring.put(1, KEY, "old", WriteOptions.defaults().withSession(session));
        ring.keyspace(2).watch(KEY, (same, now) -> seen.add(TestData.texts(now.values())));
        ring.seconds(1);
        deleteAndDrop(ring, 1);

        assertEquals(List.of(), ring.read(3, KEY, ReadOptions.defaults().withSession(session)));
        Changes changes = ring.await(ring.keyspace(2).changes(cursor));
        assertEquals(List.of(), changes.items().get(0).result().values());
        ring.put(3, KEY, "new", WriteOptions.defaults().withSession(session));
        ring.seconds(12);
        assertEquals(List.of(List.of("old"), List.of(), List.of("new")), seen);
    }

    private static void deleteAndDrop(SimulatedRing ring, int node) {
        ring.await(ring.keyspace(node).delete(KEY, WriteOptions.defaults()));
        ring.seconds(TTL_MILLIS / 1_000);
        assertTrue(ring.holds(node, KEY), "the tombstone must outlast the value");
        ring.seconds(DEAD_SECONDS - TTL_MILLIS / 1_000);
        assertFalse(ring.running().stream().anyMatch(each -> ring.holds(each, KEY)), "the tombstone stays");
    }

    private static void assertAbsentAndWritable(SimulatedRing ring) {
        ring.awaitChecked();
        ring.all().forEach(node -> assertEquals(List.of(), ring.read(node, KEY, ReadOptions.defaults())));
        assertEquals(0, countKeys(ring, Cursor.start()));
        ring.put(1, KEY, "new", WriteOptions.defaults());
        ring.all().forEach(node -> assertEquals(List.of("new"), ring.read(node, KEY, ReadOptions.defaults())));
    }
}
