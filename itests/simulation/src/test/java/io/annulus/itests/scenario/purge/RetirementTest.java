package io.annulus.itests.scenario.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.Session;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.itests.scale.OriginRetirement;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.message.Verb;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Origins of live keys are retired on whole nodes. A counter keeps its writers, of about 12 bytes each. */
@Tag("slow")
class RetirementTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final TombstoneConfig PERIODS = new TombstoneConfig(120_000, 12_000, 60_000);
    private static final int CHANGES = 12;
    private static final byte[] VALUE = OriginRetirement.VALUE;
    private static final byte[] COUNTER = OriginRetirement.COUNTER;

    private final OriginRetirement row = new OriginRetirement(CHANGES, StoreKind.LSM, PERIODS);
    private final SimulatedRing store = row.newWorld(SEED);
    private long[] first;

    @BeforeEach
    void grow() {
        OriginRetirement.write(store, 1);
        first = OriginRetirement.sizes(store);
        row.churn(store);
        assertTrue(OriginRetirement.sizes(store)[1] > first[1] + 256);
    }

    @Test
    @Tag("thorough")
    void recordsShrinkAndStaySmallAfterACrashOfAllNodes() {
        Context before = store.await(store.keyspace(1).get(VALUE)).context();
        store.world.runFor(row.timeToRetire());
        store.powerCycleAll();

        assertSmall();
        assertEquals(CHANGES + 1, count());
        assertEquals(
                1,
                store.await(store.keyspace(2).put(VALUE, new byte[1], WriteOptions.replacing(before)))
                        .siblings(),
                "an old context still replaces the value");
    }

    @Test
    @Tag("thorough")
    void keysThatAreWrittenAllTheTimeShrinkTooAndASessionGoesOn() {
        ReadOptions inSession = ReadOptions.one().withSession(Session.begin());
        int writes = 0;
        for (long end = store.world.nanos() + row.timeToRetire().toNanos(); store.world.nanos() < end; writes++) {
            OriginRetirement.write(store, 1 + writes % 2);
            assertEquals(1, store.read(3, VALUE, inSession).size());
            store.seconds(1);
        }

        assertSmall();
        assertEquals(CHANGES + 1 + writes, count());
    }

    @Test
    @Tag("thorough")
    void anOwnerThatIsDownHoldsRetirementBackAndBringsNothingBack() {
        int owner = store.owners(VALUE).stream()
                .filter(node -> node != 1)
                .findFirst()
                .orElseThrow();
        store.node(owner).crash();
        store.awaitAllUp();
        OriginRetirement.write(store, 1);
        assertFalse(store.within(Duration.ofSeconds(90), this::isReported), "a short outage is no problem");
        store.world.runFor(row.timeToRetire());
        store.restart(owner);
        assertTrue(OriginRetirement.sizes(store)[0] > first[0] + 6 * 16);
        store.world.runFor(row.timeToRetire());

        assertSmall();
        assertEquals(1, store.read(owner, VALUE, ReadOptions.all()).size());
        assertEquals(CHANGES + 2, count());
    }

    @Test
    @Tag("thorough")
    void stepsThatKeepFailingAreAProblemUntilTheySucceed() {
        store.drop(Verb.READ_REQUEST);
        assertFalse(store.within(Duration.ofSeconds(90), this::isReported), "a short failure is no problem");
        assertTrue(store.within(row.timeToRetire(), this::isReported));

        store.deliverAll();
        assertTrue(store.within(Duration.ofSeconds(90), () -> !isReported()));
    }

    @Test
    @Tag("thorough")
    void aWriteIdWhoseVersionIsMarkedStillResolvesAsApplied() {
        Keyspace keyspace = store.keyspace(1);
        WriteId id = keyspace.newWriteId(VALUE);
        store.await(keyspace.put(VALUE, new byte[8], WriteOptions.all().withWriteId(id)));
        OriginRetirement.write(store, 1);
        int owner = store.owners(VALUE).get(0);
        assertTrue(store.within(
                Duration.ofSeconds(50),
                () -> new RecordVersioning()
                                .markedMillis(store.table(owner).read(VALUE).orElseThrow())
                        != 0));

        assertEquals(WriteFate.APPLIED, store.await(keyspace.outcome(VALUE, id)));
    }

    @Test
    void aKeyTakesWritesAfterItsFenceIsRetired() {
        Keyspace keyspace = store.keyspace(1);
        WriteOptions beside = WriteOptions.all().withContext(Context.NONE);
        WriteId fenced = keyspace.newWriteId(VALUE);
        WriteId live = keyspace.newWriteId(VALUE);
        assertEquals(fenced.origin(), live.origin());
        assertEquals(WriteFate.NOT_APPLIED, store.await(keyspace.outcome(VALUE, fenced)));
        store.await(keyspace.put(VALUE, new byte[8], beside.withWriteId(live)));
        store.world.runFor(row.timeToRetire());

        assertEquals(3, store.await(keyspace.put(VALUE, new byte[1], beside)).siblings());
    }

    private boolean isReported() {
        return store.running().stream().anyMatch(node -> store.hasProblem(node, "retirement"));
    }

    private void assertSmall() {
        long[] now = OriginRetirement.sizes(store);
        assertTrue(
                now[0] <= first[0] + 48 && now[1] <= first[1] + 160,
                Arrays.toString(first) + " became " + Arrays.toString(now));
    }

    private long count() {
        return store.await(store.keyspace(1).counter(COUNTER).get());
    }
}
