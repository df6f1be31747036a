package io.annulus.support.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.PreferenceList;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.RingMember;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MajorityTest {

    @Test
    void moreThanHalfDecideAndHalfBlock() {
        for (int size = 0; size < 9; size++) {
            List<Integer> members = IntStream.range(0, size).boxed().toList();
            for (int votes : IntStream.rangeClosed(0, size).toArray()) {
                assertEquals(
                        2 * votes > size, Majority.among(members, member -> member < votes), votes + " of " + size);
                assertEquals(2 * votes >= size, Majority.isBlocked(votes, size), votes + " of " + size);
            }
        }
    }

    @Test
    void eachSetNeedsItsOwnMajority() {
        List<RingMember> all = IntStream.range(1, 5)
                .mapToObj(i -> new RingMember(new NodeId("n" + i), Endpoint.parse("localhost:" + i), i, "rack", 1))
                .toList();
        List<ReplicaSet> sets = Stream.of(all.subList(0, 3), all.subList(1, 4))
                .map(owners -> new ReplicaSet(3, 2, 2, new PreferenceList(owners, List.of())))
                .toList();
        for (int first = 0; first < 3; first++) {
            assertEquals(first == 1, Majority.inEach(sets, all.subList(first, first + 2)::contains));
        }
    }
}
