package io.annulus.itests.scenario.keyspaces;

import static io.annulus.itests.scenario.JobsKeyspace.NAME;
import static io.annulus.itests.scenario.JobsKeyspace.ringWith;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A write id from a node that has not compared its clock with any other yet. */
class EarlyWriteIdTest {
    private static final String FILE = "mode=last-write-wins";
    private static final byte[] KEY = bytes("k");

    private final SimulatedRing nodes = ringWith(FILE, FILE, FILE);
    private WriteId id;

    @BeforeEach
    void takeAnIdAtTheStart() {
        nodes.seconds(2);
        nodes.node(3).stop();
        nodes.isolate(3);
        nodes.node(3).restart();
        nodes.until(() -> nodes.at(3).keyspace(NAME).isPresent());
        id = nodes.keyspace(3).newWriteId(KEY);
    }

    @Test
    void itsRetryReplacesNoLaterWrite() {
        WriteOptions once = WriteOptions.defaults().withWriteId(id);
        nodes.await(nodes.keyspace(1).put(KEY, bytes("first"), once));
        nodes.await(nodes.keyspace(1).put(KEY, bytes("second")));

        nodes.await(nodes.keyspace(1).put(KEY, bytes("first"), once));

        assertArrayEquals(
                bytes("second"), nodes.await(nodes.keyspace(2).get(KEY)).value().orElseThrow());
    }

    @Test
    void itIsRefusedIfThatClockWasAhead() {
        long ahead = nodes.node(1).clock().millis() + Duration.ofHours(1).toMillis() << 16;
        WriteOptions wrong =
                WriteOptions.defaults().withWriteId(new WriteId(id.origin(), id.sequence(), ahead, id.ringEpoch()));

        assertTrue(
                nodes.refusal(nodes.keyspace(1).put(KEY, bytes("first"), wrong)).contains("Take a new id"));
        assertTrue(nodes.await(nodes.keyspace(2).get(KEY)).value().isEmpty());
    }
}
