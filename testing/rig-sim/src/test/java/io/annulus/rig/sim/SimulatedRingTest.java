package io.annulus.rig.sim;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SimulatedRingTest {
    @Test
    void mistakesAreNamed() {
        SimulatedRing ring = SimulatedRing.of(1).start();
        assertRefused("no node 0. Use 1 to 1", () -> ring.node(0));
        assertRefused("no node 2. Use 1 to 1", () -> ring.joining(2));
        assertRefused("no value of 'cart'", () -> ring.get(1, "cart"));
        ring.backUp();
        ring.node(1).crash();
        assertRefused("Node 1 is not running", () -> ring.get(1, "cart"));
        assertRefused("Node 1 is not running", () -> ring.holds(1, TestData.bytes("cart")));
        ring.restoreAll();
        assertRefused("awaitSteady()", () -> ring.get(1, "cart"));
    }

    private static void assertRefused(String text, Executable mistake) {
        String message = assertThrows(Exception.class, mistake).getMessage();
        assertTrue(message.contains(text), message);
    }
}
