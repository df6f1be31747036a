package io.annulus.itests.scenario.repair;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.membership.GossipConfig;
import io.annulus.membership.GossipMembership;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.ring.witness.DirectoryGuard;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.consensus.CopyMark;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.keys.MembershipKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first writes after a restore fail. A later start must still know of the restore. */
class RestoreOnFullDisksTest {

    private long announcedId;

    /** Without the mark, nodes would grant leases while holders from before the restore still have theirs. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theMarkOfTheCopyOutlastsARestart(long seed) {
        SimulatedRing nodes = unitRing(seed, 3).start();
        nodes.backUp();
        restoreOnFullDisks(nodes);

        nodes.powerCycleAll();

        assertEquals(
                Optional.of(true),
                CopyMark.read(nodes.node(1).storage().system()).map(CopyMark::isRestore));
    }

    @Test
    void aCloneStillDistrustsTheAddressesOfItsRingAfterACrash() {
        FailingSystemValue flag = new FailingSystemValue("addresses-unconfirmed");
        SimulatedRing nodes = unitRing(1, 3).seams(flag).start();
        nodes.backUp();
        nodes.stop(1, 2, 3);
        SimulatedNode clone = nodes.node(1);
        clone.restore();
        clone.moveTo(SimulatedWorld.endpoint(11), List.of(SimulatedWorld.endpoint(11)));
        clone.restart();
        nodes.seconds(5);
        assertTrue(flag.hasFailed());

        clone.crash();
        flag.mend();
        clone.restart();
        nodes.seconds(5);

        assertArrayEquals(
                new byte[] {1},
                clone.storage().system().read("addresses-unconfirmed").orElse(null));
    }

    /** The transport and gossip outlive an update of the ring's bundle, and may have an id that was never stored. */
    @Test
    void aNewGuardRunsUnderTheStoredId() {
        SimulatedNode node = new SimulatedWorld(1).addNodes(1).get(0);
        node.program(self -> {
            GossipMembership gossip = GossipMembership.start(
                    GossipConfig.of(Configuration.EMPTY.values(MembershipKeys.FILE)),
                    self.settings(),
                    self.storage().identity(),
                    self,
                    self.messenger());
            gossip.announceStoreId(7);

            new DirectoryGuard(self, self.messenger(), gossip, self.storage(), () -> {}).start(false);

            announcedId = gossip.self().storeId();
        });

        assertEquals(node.storage().lineage().storeId(), announcedId);
    }

    /** Restores nodes 1 to 3, whose disks have room again after 5 s. Their start has failed, so they serve only after another one. */
    static void restoreOnFullDisks(SimulatedRing nodes) {
        nodes.stop(1, 2, 3);
        for (int i = 1; i <= 3; i++) {
            nodes.node(i).restore();
            nodes.node(i).store().declareLatest();
            nodes.node(i).store().setFull(true);
            nodes.node(i).restart();
        }
        nodes.seconds(5);
        IntStream.of(1, 2, 3).forEach(i -> nodes.node(i).store().setFull(false));
        nodes.seconds(5);
    }
}
