package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedDiskTest {
    @Test
    void anExportStopsAboveTheReserveAndNamesItsPartialFile(@TempDir Path home) throws IOException {
        long reserve = home.toFile().getUsableSpace() / 20 * 19;
        assumeTrue(reserve <= 1L << 40, "the disk is larger than the greatest reserve");
        try (AnnulusNode node =
                LoneNode.serving(LoneNode.config(home.resolve("data")).with("reserve.bytes", Long.toString(reserve)))) {
            String message = assertThrows(
                            IOException.class,
                            () -> Export.run(
                                    node.keyspace("default"), home.resolve("x"), FileFormat.EXACT, Progress.NONE))
                    .getMessage();

            Path partial = home.resolve("x.partial");
            assertTrue(message.contains("shares its disk") && message.contains(partial.toString()), message);
            assertEquals(0, Files.size(partial));
            String problems = node.annulus().problems().toString();
            assertTrue(problems.contains("other files on the disk"), problems);
        }
    }
}
