package io.annulus.itests.scenario.plain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.message.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The wait that precedes an export, for nodes that could hide an acknowledged write. */
class StandInWaitTest {

    @Test
    void aJoiningNodeThatIsCutOffCanHideAWrite() {
        PlainRing ring = PlainRing.of(3, 1);
        SimulatedRing nodes = ring.nodes();
        nodes.addSpares(1);
        nodes.await(nodes.topology(1).pause(nodes.commit(nodes.joining(4)).id(), true));
        nodes.seconds(2);
        ring.cutOff(List.of(3, 4));

        assertEquals(
                Set.of(nodes.id(3), nodes.id(4)),
                nodes.await(nodes.keyspace(1).records().awaitStandIns(Duration.ZERO)));
    }

    /** As just after a partition. The export's pages skip that node, and the silent one may have been its stand-in. */
    @Test
    void aNodeThatRepliesButIsMarkedDownCanStillHideAWrite() {
        PlainRing ring = PlainRing.of(5, 1);
        SimulatedRing nodes = ring.nodes();
        ring.cutOff(List.of(4, 5));
        nodes.node(5).kill();
        Set<Verb> delivered = Set.of(Verb.REPORT_REQUEST, Verb.REPORT_REPLY);
        nodes.world.network().heal();
        nodes.world
                .network()
                .deliverOnly((from, message) -> !from.node().equals(nodes.id(4)) || delivered.contains(message.verb()));

        assertEquals(
                Set.of(nodes.id(4), nodes.id(5)),
                nodes.await(nodes.keyspace(1).records().awaitStandIns(Duration.ZERO)));
    }
}
