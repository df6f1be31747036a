package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.Keyspace;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slice that would be refused by itself is judged by the manifest that lists it. */
class SliceMergesTest extends RegionExports {
    /** Frozen with format 10: a backup that has linked {@link #STORED_EXPORT} a minute later, when its region had caught up. */
    private static final String STORED_MANIFEST = """
            annulus-backup 2
            3adde5ba768c87af 2 4102444860000 n1
            previous 1
            keyspace carts mode=causal
            purges 0 0 0 9223372036854775807 9223372036854775807 0
            slice 0 76 0b9eccba4b53d17b6dd01d71dc9223a36c0b1f865e19a4ee82dcd1d4101c995d 0 0
            207f00169fed3784c4a85b87848fab372778ebc88e0232dd70be1dbf88d94371
            """;

    @BeforeEach
    void storeAndPurge() throws IOException {
        Files.write(file(), STORED_EXPORT);
        Files.writeString(manifest(), STORED_MANIFEST);
        share(Direction.BOTH);
        east.put("kept", "milk");
        east.purge("gone");
    }

    @Test
    void theTimesInAStoredManifestAreRead() throws Exception {
        assertEquals(
                4_102_444_860_000L, merge(Progress.NONE).origin().orElseThrow().startMillis());
    }

    @ParameterizedTest
    @CsvSource({
        "keyspace carts, keyspace other, true",
        "annulus-backup 2, annulus-backup 1, true",
        "'slice 0 76 ', slice 0 76 0, true",
        "previous 1, previous 0, false",
        "'\nslice', '\ngap 0 1 stand-ins n2\nslice', true"
    })
    void aManifestThatDoesNotVouchForTheFileIsIgnored(String part, String replacement, boolean isSealed)
            throws Exception {
        String text = STORED_MANIFEST.replace(part, replacement);
        String body = text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1);
        byte[] seal = MessageDigest.getInstance("SHA-256").digest(body.getBytes(StandardCharsets.UTF_8));
        Files.writeString(manifest(), isSealed ? body + HexFormat.of().formatHex(seal) + "\n" : text);

        assertRefused("had not caught up", () -> merge(Progress.NONE));
    }

    @Test
    void aMergeIsNotResumedWithoutItsManifest() throws Exception {
        assertThrows(CancellationException.class, () -> merge(INTERRUPTS));
        Files.delete(manifest());

        assertRefused("Start it again", () -> Import.resume(keyspace(), file(), FileFormat.EXACT, Progress.NONE));
    }

    @Override
    Path file() {
        return directory.resolve("carts.0.annulus");
    }

    private Path manifest() {
        return directory.resolve("MANIFEST");
    }

    private Keyspace keyspace() {
        return driven(Keyspace.class, west.keyspace(1));
    }

    private Import.Result merge(Progress progress) throws IOException, InterruptedException {
        return Import.run(keyspace(), file(), FileFormat.EXACT, Import.Existing.MERGE, progress);
    }

    private static void assertRefused(String reason, Executable merge) {
        assertHas(assertThrows(IllegalStateException.class, merge).getMessage(), reason);
    }
}
