package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.annulus.rig.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands of the README and of the production page as they are printed, with the script {@code manual/run}. */
class ManualIT {

    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final int NO_HOSTS = 77;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS, factory = InTarget.class)
    Path work;

    /** The usual temporary directory may be in memory, which {@code kv:doctor} reports as an error. */
    static final class InTarget implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(ROOT.resolve("itests/karaf/target"), "manual");
        }
    }

    @Test
    @Tag("thorough")
    void productionPageWorks() throws Exception {
        assertWorks(Files.readString(ROOT.resolve("docs/production.md")));
    }

    @Test
    void readmeWorksUpToItsCluster() throws Exception {
        assertWorks(readmeParts()[0]);
    }

    @Test
    @Tag("thorough")
    void restOfTheReadmeWorks() throws Exception {
        assertWorks(readmeParts()[1]);
    }

    @ParameterizedTest
    @CsvSource({
        "'    no-such-program && true', cannot run: no-such-program",
        "'    mvn -B site', cannot run: mvn -B site",
        "'    kv:status', no console is open",
        "'    false', status 1",
        "'    echo Porto # \"Lisbon\"', lacks the line",
        "'```sh\ntrue\n```', names no host",
        "'```text\ntrue\n```', cannot run a block",
        "Only prose., has no commands"
    })
    void aCommandThatIsUnknownOrWrongFailsItsPage(String text, String reason) throws Exception {
        CommandResult result = run(text);

        assertEquals(1, result.status(), result.text());
        assertTrue(result.text().contains(reason), result.text());
    }

    private static String[] readmeParts() throws IOException {
        return Files.readString(ROOT.resolve("README.md")).split("## Try a cluster", 2);
    }

    private void assertWorks(String text) throws Exception {
        CommandResult result = run(text);

        assertEquals(0, result.status(), result.text());
    }

    private CommandResult run(String text) throws Exception {
        ProcessBuilder script = new ProcessBuilder(
                ROOT.resolve("itests/karaf/manual/run").toString(),
                Files.writeString(work.resolve("page.md"), text).toString(),
                work.resolve("run").toString(),
                System.getProperty("org.ops4j.pax.url.mvn.localRepository"));
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        CommandResult result = CommandResult.of(script, work.resolve("run.log"), Duration.ofMinutes(15));
        assumeFalse(result.status() == NO_HOSTS, () -> "This machine cannot provide the hosts: " + result.text());
        return result;
    }
}
