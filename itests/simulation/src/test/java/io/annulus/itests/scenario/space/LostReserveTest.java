package io.annulus.itests.scenario.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.api.storage.Snapshot;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.rig.sim.SimulatedRing;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Other files have taken the reserve of the real engine. */
@Tag("slow")
class LostReserveTest {
    private final SimulatedRing ring =
            SimulatedRing.of(3).storage(StoreKind.LSM::useIn).start();
    private final Random random = new Random(1);

    @Test
    void aTruncationFreesFlushedDataAlthoughNoFlushFits() {
        write(60, 5_000);
        ring.all().forEach(i -> ring.node(i).run(() -> ring.node(i).storage().flushNow()));
        ring.seconds(2);
        write(3, 100);
        leaveFree(8_000);

        ring.await(ring.annulus(1).truncate(SimulatedRing.KEYSPACE));

        ring.untilAll("the space", i -> ring.node(i).storage().space().freeBytes() > 250_000);
    }

    @Test
    void withoutAnySpaceTheMessagesNameTheWayOutAndEndWithTheCause() {
        write(3, 5_000);
        ring.<Snapshot>call(1, done -> ring.node(1).storage().snapshots().create("monday", done));
        leaveFree(0);

        String refusal = ring.refusal(ring.annulus(1).truncate(SimulatedRing.KEYSPACE));

        assertTrue(refusal.contains("a voter with no free disk space does not answer"), refusal);
        List<String> problems = ring.problems(1, Problem.STORAGE);
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(problems.get(0).matches(".*even deletes.*Snapshots also share.*"), problems::toString);
        ring.until("the report", () -> ring.explanation(1).contains("could not be stored"));

        ring.all().forEach(i -> ring.node(i).store().setRoom(OptionalLong.empty()));
        ring.untilAll("the end of the report", i -> !ring.explanation(i).contains("could not be stored"));
    }

    private void write(int keys, int bytes) {
        for (int key = 0; key < keys; key++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            ring.await(ring.keyspace(1).put(new byte[] {(byte) key}, value, WriteOptions.all()));
        }
    }

    private void leaveFree(long bytes) {
        for (int i : ring.running()) {
            ring.node(i).store().setRoom(OptionalLong.of(0));
            long reserve = ring.node(i).storage().figures().disk().usable();
            ring.node(i).store().setRoom(OptionalLong.of(bytes - reserve));
        }
    }
}
