package io.annulus.replication.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import org.junit.jupiter.api.Test;

final class AdmissionTest {

    private static final int ROOM_FOR_100 = 100 * 257;

    private final SimulatedNode node = new SimulatedWorld(1).addNodes(1).get(0);

    private static int fill(Admission.Share share, long bytes) {
        int entered = 0;
        while (share.enter(bytes)) {
            entered++;
        }
        return entered;
    }

    @Test
    void theWindowsOfAllConsumersFitIntoTheConfiguredQueue() {
        for (long queueBytes : new long[] {3 << 10, 3 << 28}) {
            Admission admission = new Admission(node, 100, ROOM_FOR_100, queueBytes);
            for (int consumers = 1; consumers <= 50; consumers++) {
                admission.newShare().enter(1);
                long all = consumers * admission.windowBytes();
                assertTrue(all >= queueBytes / 3 && all <= queueBytes, all + " of " + queueBytes);
            }
        }
    }

    @Test
    void operationsAreBoundedByTheirMemory() {
        Admission admission = new Admission(node, 10, ROOM_FOR_100, 3_000);
        Admission.Share share = admission.newShare();
        assertEquals(100, fill(share, 1));
        share.leave(1);
        assertTrue(share.enter(1));
        assertEquals(1, admission.refused());
        assertEquals(100, admission.operations());
        assertEquals(100, admission.bytes());
        assertEquals(20, fill(new Admission(node, 10, ROOM_FOR_100, 3_000).newShare(), 1_000));
    }

    @Test
    void operationsThatCannotWaitAreBoundedByTheirNumber() {
        Admission.Share share = new Admission(node, 1, ROOM_FOR_100, 3_000).newShare();
        assertTrue(share.enterWithoutWait(1));
        assertFalse(share.enterWithoutWait(1));
    }

    @Test
    void aGreedyConsumerDoesNotKeepOthersOut() {
        Admission admission = new Admission(node, 100, ROOM_FOR_100, 3_000);
        Admission.Share greedy = admission.newShare();
        Admission.Share modest = admission.newShare();
        assertEquals(100, fill(greedy, 1));
        assertEquals(50, fill(modest, 1), "an equal part");
        for (int i = 0; i < 50; i++) {
            greedy.leave(1);
            assertFalse(greedy.enter(1), "until there is room for all");
        }
        assertTrue(greedy.enter(1) || admission.operations() == 100);
    }

    @Test
    void aLimitThatNobodySharesIsForOne() {
        Admission admission = new Admission(node, 100, ROOM_FOR_100, 3_000);
        Admission.Share gone = admission.newShare();
        assertTrue(gone.enter(1));
        gone.leave(1);
        assertEquals(100, fill(admission.newShare(), 1));
    }
}
