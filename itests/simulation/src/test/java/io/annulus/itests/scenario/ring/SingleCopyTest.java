package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.health.HealthVerdict;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that ran alone gets company. */
class SingleCopyTest {

    private static final List<Endpoint> SEEDS =
            IntStream.rangeClosed(1, 3).mapToObj(SimulatedWorld::endpoint).toList();

    @Test
    void nodesThatListThemselvesAsSeedsJoin() {
        SimulatedRing ring = grown(SimulatedRing.of(1), 100);
        assertFalse(HealthVerdict.notReady(ring.annulus(2)).isEmpty());
        ring.untilAll("readiness", i -> HealthVerdict.notReady(ring.annulus(i)).isEmpty());
        ring.stop(1);
        assertEquals("value", ring.get(2, "key"));
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 50})
    void aScriptMayStillJoinASeedThatHasJoinedByItself(int weight) {
        SimulatedRing ring = grown(SimulatedRing.of(1), 100);
        ring.until("the automatic join", () -> ring.ring(1).owningMembers() == 3);
        RingMember seed = ring.ring(1).members().get(1);
        RingMember asked = new RingMember(seed.node(), seed.endpoint(), seed.storeId(), seed.rack(), weight);

        RingJob job = ring.commit(new RingChange.Join(asked));

        assertEquals(weight == 100 ? RingJob.State.DONE : RingJob.State.COPYING, job.state());
        ring.until("the weight", () -> ring.ring(1).members().contains(asked));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void nodesWithWeightThatStayOutsideAreAProblem(int weight) {
        SimulatedRing ring = grown(SimulatedRing.of(1).set("join", "manual"), weight);
        ring.seconds(45);
        assertEquals(1, ring.ring(1).owningMembers());
        ring.all().forEach(i -> assertEquals(weight > 0, ring.hasProblem(i, "copies")));
    }

    @Test
    void aDecommissionedSeedStaysOutsideWithoutAProblem() {
        SimulatedRing ring = SimulatedRing.of(4).start();
        ring.change(new RingChange.Leave(ring.id(4)));
        ring.restart(4);
        ring.seconds(60);
        assertEquals(3, ring.ring(1).owningMembers());
        assertEquals(List.of(), ring.annulus(4).diagnose());
        assertEquals(List.of(), HealthVerdict.notReady(ring.annulus(4)));
    }

    @Test
    void aSeedStaysFreeToReplaceAMemberThatIsDown() {
        SimulatedRing ring = SimulatedRing.of(3).start();
        ring.node(3).die();
        RingMember successor = ring.add(100, IntStream.of(1, 2, 4).mapToObj(SimulatedWorld::endpoint));
        ring.seconds(60);
        assertTrue(ring.hasProblem(4, "join"));
        ring.change(new RingChange.Replace(ring.id(3), successor));
        assertEquals(RingState.Standing.OWNER, ring.standing(4));
    }

    private static SimulatedRing grown(RingSetup setup, int weight) {
        SimulatedRing ring = setup.poll(Duration.ofMillis(200)).start();
        ring.put(1, "key", "value", WriteOptions.defaults());
        ring.add(weight, SEEDS.stream());
        ring.add(weight, SEEDS.stream());
        ring.awaitAllUp();
        return ring;
    }
}
