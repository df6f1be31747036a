package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterWaitTest {

    @Test
    void aTimeoutNamesTheSeedsAndTheMembers(@TempDir Path data) throws IOException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                AnnulusNode node = LoneNode.config(data)
                        .withSeeds("127.0.0.1:" + silent.getLocalPort())
                        .start()) {
            String message = assertThrows(IllegalStateException.class, () -> node.awaitServing(0))
                    .getMessage();

            assertTrue(
                    message.contains("seeds [127.0.0.1:" + silent.getLocalPort() + "]: a name may not resolve"),
                    message);
            assertTrue(message.matches(".* Known members: lone at [0-9.:]+ \\(UP\\)\\."), message);
        }
    }

    @Test
    void onlyAChangedReasonIsLoggedAndAtMostEveryFiveSeconds() {
        List<String> logged = new ArrayList<>();
        ChangedReasons reasons = new ChangedReasons(logged::add);

        List.of("abbbbccccccccccccde".split("")).forEach(reasons::eachSecond);

        assertEquals(List.of("a", "c", "d"), logged);
    }
}
