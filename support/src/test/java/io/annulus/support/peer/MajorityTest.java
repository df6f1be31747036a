package io.annulus.support.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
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
}
