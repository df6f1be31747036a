package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.bundle;
import static org.ops4j.pax.exam.CoreOptions.options;

import io.annulus.itests.karaf.upgrade.ConsumerJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.ops4j.pax.exam.TestContainer;
import org.ops4j.pax.exam.spi.DefaultExamSystem;
import org.ops4j.pax.exam.spi.PaxExamRuntime;

/** The Pax Exam kit finds a bundle by a relative URL, and says why it cannot be installed, long before Pax Exam's timeout. */
class BrokenBundleIT {

    @Test
    @Timeout(90)
    void aMissingImportFailsTheStart() throws IOException {
        Map<String, String> headers =
                Map.of("Bundle-SymbolicName", "org.example.broken", "Import-Package", "org.example.nowhere");
        Files.write(Path.of("target/broken.jar"), ConsumerJars.jar(headers, Map.of()));
        TestContainer karaf = PaxExamRuntime.createContainer(
                DefaultExamSystem.create(options(ShortRun.option(), annulus(), bundle("file:target/broken.jar"))));

        String message = assertThrows(IllegalStateException.class, karaf::start).getMessage();

        assertTrue(message.contains("osgi.wiring.package=org.example.nowhere"), message);
    }
}
