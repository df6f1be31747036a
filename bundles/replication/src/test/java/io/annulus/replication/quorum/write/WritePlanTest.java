package io.annulus.replication.quorum.write;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Spread;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.PreferenceList;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.Placement;
import io.annulus.spi.message.AckDemand;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritePlanTest {
    @ParameterizedTest
    @CsvSource({"r2, 100", "r2, 150", "r3, 100"})
    void newOwnerStandsInForTheOldOneWhileItsWeightOrRackChanges(String rack, int weight) {
        RingMember absent = member("a", "r1", 100);
        RingMember changed = member("b", rack, weight);
        ReplicaSet before = ownedBy(absent, member("b", "r2", 100));
        Replicas moving = new Replicas(2, before, List.of(before, ownedBy(changed, absent)), 1, 2);

        List<Target> targets = WritePlan.of(
                new Placement(moving, false, false),
                new AckDemand(0, true, Spread.ANY),
                false,
                member -> !member.equals(absent));

        assertEquals(
                List.of(absent.node(), changed.node()),
                targets.stream()
                        .filter(Target::reachable)
                        .map(Target::owner)
                        .sorted()
                        .toList());
    }

    private static ReplicaSet ownedBy(RingMember owner, RingMember standIn) {
        return new ReplicaSet(1, 1, 1, new PreferenceList(List.of(owner), List.of(standIn)));
    }

    private static RingMember member(String name, String rack, int weight) {
        return new RingMember(new NodeId(name), new Endpoint(name, 7800), 1, rack, weight);
    }
}
