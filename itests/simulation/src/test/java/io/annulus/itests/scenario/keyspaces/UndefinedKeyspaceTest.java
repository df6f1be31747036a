package io.annulus.itests.scenario.keyspaces;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.ring.RingKeyspaces;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A sole member on a moved directory starts no vote. It serves a keyspace that the ring does not define, and then loses its file. */
class UndefinedKeyspaceTest {

    private static final String NAME = "rolled";
    private static final byte[] KEY = bytes("key");

    private final SimulatedRing nodes = SimulatedRing.of(1).spares(1).start();

    @BeforeEach
    void declare() {
        nodes.node(1).stop();
        nodes.node(1).store().move();
        nodes.edit(1, "annulus.keyspace-" + NAME + "/mode=causal");
        nodes.seconds(5);
        assertFalse(RingKeyspaces.defines(nodes.ring(1), NAME));
    }

    @Test
    void withoutRecordsItHoldsUpNoJob() {
        removeFile();

        nodes.change(nodes.joining(2));

        assertEquals(2, nodes.ring(1).owningMembers());
    }

    @Test
    void withRecordsAJobSaysHowToKeepThem() {
        nodes.await(nodes.at(1).keyspace(NAME).orElseThrow().put(KEY, bytes("kept")));
        removeFile();

        nodes.commit(nodes.joining(2));
        nodes.until("the problem", () -> nodes.hasProblem(1, "job"));
        assertTrue(
                nodes.problems(1, "job").toString().contains("kv:keyspace-create"), nodes.problems(1, "job")::toString);

        nodes.await(nodes.annulus(1).createKeyspace(NAME, Map.of()));
        nodes.awaitSettled();
        assertTrue(nodes.await(nodes.at(2).keyspace(NAME).orElseThrow().get(KEY))
                .value()
                .isPresent());
    }

    private void removeFile() {
        nodes.edit(1);
        nodes.seconds(5);
    }
}
