package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in a JVM that has only the modules of a custom runtime image. */
@Tag("slow")
class SmallRuntimeTest {
    private static final String WITHOUT_CURVES = "java.logging,java.management,java.naming,jdk.unsupported";

    @TempDir
    private Path directory;

    @Test
    void theDocumentedModulesAreEnoughForAClusterKeyAndALink() throws Exception {
        List<String> lines =
                run(documented("Every node") + "," + documented("Encrypted traffic"), "plain", "key", "link");

        assertEquals(List.of("plain: works", "key: works", "link: works"), lines);
    }

    /** Later releases of the JDK have the curves in java.base. */
    @Test
    @EnabledForJreRange(max = JRE.JAVA_21)
    void aNodeThatNeedsAMissingAlgorithmDoesNotStartAndNamesTheModule() throws Exception {
        List<String> lines = run(WITHOUT_CURVES, "key", "gateway", "caller", "plain");

        assertEquals(4, lines.size(), lines::toString);
        for (String line : lines) {
            assertTrue(line.contains("Add the module jdk.crypto.ec"), line);
        }
    }

    @Test
    void aNodeNamesTheModulesThatEveryNodeNeeds() throws Exception {
        String line = run("java.base", "plain").get(0);

        assertTrue(line.endsWith("--add-modules=" + documented("Every node") + "."), line);
    }

    /** The modules in a row of the manual's table, as a list for the command line. */
    private static String documented(String use) throws IOException {
        return Files.readAllLines(Path.of("../docs/jvm.md")).stream()
                .filter(row -> row.contains("` | " + use))
                .map(row -> row.split("\\|")[1].replaceAll("[` ]", ""))
                .findFirst()
                .orElseThrow(() -> new AssertionError("docs/jvm.md lists no modules for: " + use));
    }

    private List<String> run(String modules, String... uses) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--limit-modules=" + modules,
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                SmallRuntimeNodes.class.getName(),
                directory.toString()));
        AnnulusNodeTest.freePorts(2).forEach(port -> command.add(port.toString()));
        Stream.of(uses).forEach(command::add);
        Path output = directory.resolve("output");
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES));
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertEquals(0, process.exitValue(), Files.readString(log));
        assertFalse(Files.readString(log).contains("NoClassDefFoundError"), Files.readString(log));
        return Files.readAllLines(output);
    }
}
