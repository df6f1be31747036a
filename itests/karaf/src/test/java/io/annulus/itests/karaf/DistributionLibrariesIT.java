package io.annulus.itests.karaf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the third-party libraries in the distribution's archive. */
class DistributionLibrariesIT {

    private static final Path TARGET = Path.of(System.getProperty("annulus.root"), "karaf-assembly", "target");

    private static List<String> files;

    @BeforeAll
    static void listArchive() throws Exception {
        Path archive = TARGET.resolve("annulus-karaf-assembly-" + System.getProperty("annulus.version") + ".tar.gz");
        Process tar = new ProcessBuilder("tar", "tzf", archive.toString())
                .redirectErrorStream(true)
                .start();
        files = tar.inputReader(UTF_8).lines().toList();
        assertEquals(0, tar.waitFor(), files::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "org/bouncycastle/, 1.87",
        "org/apache/sshd/, 2.20.1",
        "org/ops4j/pax/logging/, 2.3.5",
        "org/jline/, 3.30.17"
    })
    void noOlderVersionRemains(String group, String minimum) {
        assertFalse(jars(group).isEmpty());
        for (String jar : jars(group)) {
            Version version =
                    Version.parse(Path.of(jar).getParent().getFileName().toString());
            assertTrue(version.compareTo(Version.parse(minimum)) >= 0, jar);
        }
    }

    @Test
    void httpIsIncludedWithoutJetty() {
        assertEquals(1, jars("/annulus-http/").size());
        assertEquals(List.of(), jars("jetty"));
        assertEquals(List.of(), jars("pax-web"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bin/client",
                "bin/client.bat",
                "bin/instance",
                "bin/instance.bat",
                "bin/shell",
                "bin/shell.bat",
                "etc/startup.properties"
            })
    void everyJarThatAFileNamesExists(String file) throws IOException {
        List<String> named = Pattern.compile("org/[\\w./-]+\\.jar")
                .matcher(read(file).replace('\\', '/'))
                .results()
                .map(MatchResult::group)
                .toList();
        assertFalse(named.isEmpty());
        named.forEach(jar -> assertEquals(1, jars("system/" + jar).size(), jar));
    }

    @Test
    void theWhiteboardIsAddedToKarafsVersionOfPaxWeb() throws IOException {
        Path features = Path.of(files.stream()
                .filter(file -> file.contains("/pax-web-features-"))
                .findAny()
                .orElseThrow());
        String whiteboard =
                "pax-web-extender-whiteboard/" + features.getParent().getFileName() + "<";
        assertTrue(read("etc/org.apache.karaf.features.xml").contains(whiteboard), whiteboard);
    }

    private static List<String> jars(String part) {
        return files.stream()
                .filter(file -> file.endsWith(".jar") && file.contains(part))
                .toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(TARGET.resolve("assembly").resolve(file));
    }
}
