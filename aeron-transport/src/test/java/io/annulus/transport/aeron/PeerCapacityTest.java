package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PeerCapacityTest {

    @Test
    void eachShortageNamesAFixThatEndsIt() {
        assertShortage(new PeerCapacity(1_024, 8_192), 1_000, "ulimit -n 65536");
        assertEquals(List.of(), new PeerCapacity(1_024, 65_536).shortagesFor(1_025));

        assertShortage(new PeerCapacity(1_024, 65_536), 1_026, "expected.peers in annulus.transport to 2048");
        assertEquals(List.of(), new PeerCapacity(2_048, 65_536).shortagesFor(2_049));

        assertShortage(new PeerCapacity(2_048, 65_536), 2_050, "remove members");
    }

    @Test
    void aSmallRingFitsALowLimit() {
        assertEquals(List.of(), new PeerCapacity(1_024, 1_024).shortagesFor(40));
    }

    private static void assertShortage(PeerCapacity capacity, int members, String fix) {
        List<String> shortages = capacity.shortagesFor(members);
        assertEquals(1, shortages.size(), shortages::toString);
        assertTrue(shortages.get(0).contains(fix), shortages::toString);
    }
}
