package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.carts;
import static io.annulus.rig.sim.SimulatedRing.KEYSPACE;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.simulator.DiskSettings;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.versioning.RecordVersioning;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One owner in the home holds a value that no round has decided, and reads avoid that owner because its disk is slow. */
class UndecidedAtHomeTest {
    private static final byte[] KEY = bytes("cart");
    private static final DiskSettings SLOW_SYNCS = new DiskSettings(900_000_000, 900_000_000, 100_000, 65_536);

    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(3, KeyspaceSettings.ofLinearizable(KEYSPACE, 3)));
    private final SimulatedRegion west = rings.region("west", carts(1, KeyspaceSettings.ofLinearizable(KEYSPACE, 1)));

    @Test
    void noReadChangesAKeyThatTheCopyHasCaughtUpWith() {
        east.put("cart", "tea");
        east.node(3).disk().set(SLOW_SYNCS);
        rings.until(() -> east.hasProblem(3, "slow-disk"));
        rings.seconds(3);
        east.table(3).append(KEY, newerDelete());

        rings.link(east, west, Direction.SEND);
        west.catchUp(east);
        Set<String> copied = west.get("cart");

        east.isolate(1);
        rings.seconds(1);
        assertEquals(copied, Set.copyOf(east.read(2, KEY, ReadOptions.defaults().withTimeoutMillis(10_000))));
    }

    /** As a record of a former home that has reached one owner before a promotion, it has left no promise on the others. */
    private byte[] newerDelete() {
        RecordVersioning records = new RecordVersioning();
        AcceptorState held = records.decode(east.table(3).read(KEY).orElseThrow());
        KeyBallot ballot = new KeyBallot(held.promised().number() + 4_096, 1);
        KeyValue value = held.value();
        KeyValue deleted = new KeyValue(Optional.empty(), ballot.number(), value.timestamp() + 1, 0, value.recent());
        return records.encode(new AcceptorState(ballot, ballot, deleted));
    }
}
