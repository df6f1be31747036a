package io.annulus.rig.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class LocalClusterTest {

    @Test
    void refusesAnUnknownNodeAndAChangeThatOnlyAChildGets() throws IOException {
        try (LocalCluster cluster = LocalCluster.temporary(3)) {
            assertThrows(IllegalStateException.class, cluster.node(0).under(command -> command)::start);
            Exception unknown = assertThrows(IllegalArgumentException.class, () -> cluster.node(3));
            assertEquals("There is no node 3. Use 0 to 2.", unknown.getMessage());
        }
    }
}
