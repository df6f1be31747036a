package io.annulus.itests.general;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows the disposable nodes that the ring gives up, until they have heard of it, and tells the checkers. */
final class GivenUpNodes {

    private static final Duration LOOK = Duration.ofMillis(100);

    private final Stage stage;
    private final Region region;

    /** The nodes that the ring has given up, each with the epoch in which it did. */
    private final Map<SimulatedAnnulus, Long> givenUp = new LinkedHashMap<>();

    private final Set<Long> dead = new HashSet<>();
    private Set<NodeId> leavers = Set.of();
    private long epoch;

    GivenUpNodes(Stage stage, Region region) {
        this.stage = stage;
        this.region = region;
    }

    /** A ring that starts empty may have a lower epoch. */
    void expectNewRing() {
        epoch = 0;
    }

    void watch() {
        stage.world.after(LOOK, this::watch);
        region.ring().filter(ring -> ring.epoch() > epoch).ifPresent(ring -> {
            epoch = ring.epoch();
            ring.members().stream()
                    .filter(member -> ring.isDead(member) && dead.add(member.storeId()))
                    .forEach(member -> giveUp(member.node()));
            dead.removeIf(id -> ring.members().stream().noneMatch(member -> member.storeId() == id));
            Set<NodeId> listed = new Leavers(AgreedValues.of(ring)).jobs().keySet();
            leavers.stream()
                    .filter(node -> !listed.contains(node) && !knows(region.node(node), epoch - 1))
                    .forEach(this::giveUp);
            leavers = listed;
        });
        for (SimulatedAnnulus node : List.copyOf(givenUp.keySet())) {
            if (node.node().isDead() || knows(node, givenUp.get(node))) {
                givenUp.remove(node);
                miss(Region.idOf(node));
                region.writtenOff.remove(node.node().toString());
            }
        }
    }

    private static boolean knows(SimulatedAnnulus node, long ringEpoch) {
        return node.serves() && Region.ringOf(node).epoch() >= ringEpoch;
    }

    private void giveUp(NodeId node) {
        stage.note("ring " + epoch + " gives up " + node);
        givenUp.put(region.node(node), epoch);
        region.writtenOff.add(node.name());
        miss(node);
    }

    /** Sessions and feeds may miss what only this node has, but the final reads owe it unless its disk is lost too. */
    private void miss(NodeId node) {
        region.lose(node.name(), key -> false);
        stage.upsets.add(Excuse.LOST_NODE, region, key -> true);
    }
}
