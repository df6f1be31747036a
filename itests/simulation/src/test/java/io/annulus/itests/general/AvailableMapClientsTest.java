package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the final read of an overwritten key may show below feature level 5. */
class AvailableMapClientsTest {

    @Test
    void onlyUnseenValuesAreDisregarded() {
        Set<String> unseen = Set.of("m1");

        assertEquals("absent", AvailableMapClients.without("m1", unseen));
        assertEquals("m2", AvailableMapClients.without(Union.of("m1", "m2"), unseen));
        assertEquals("m1", AvailableMapClients.without("m1", Set.of()));
    }
}
