package io.annulus.itests.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.example.hosts.EmbeddedHost;
import org.example.hosts.LibrariesHost;
import org.example.hosts.WatchfulHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ClassPathIT {

    /** What the host needs for its own libraries. */
    private static final List<String> LIBRARY_FLAGS = Stream.concat(
                    Stream.of("java.lang", "java.lang.reflect", "sun.nio.ch", "jdk.internal.misc", "jdk.internal.ref")
                            .map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED"),
                    Stream.of("-Dchronicle.analytics.disable=true", "-Daeron.ipc.term.buffer.length=128k"))
            .toList();

    @TempDir
    Path directory;

    @Test
    void applicationGetsOnlyTheDocumentedDependencies() throws IOException {
        List<String> names = Host.jars("embedded").stream()
                .map(jar -> Path.of(jar).getFileName().toString())
                .toList();

        assertEquals(
                List.of("annulus-api.jar", "annulus-embedded.jar", "lz4-java.jar", "slf4j-api.jar", "slf4j-simple.jar"),
                names);
    }

    @Test
    void embeddedJarHasNoForeignNamesAndNoNestedJars() throws IOException {
        String allowed =
                "io/annulus/.*(?<!\\.jar)|META-INF/(MANIFEST.MF|LICENSE|NOTICE|licenses/.*|annulus/.*|services/io\\.annulus.*)";
        try (ZipFile jar = new ZipFile("target/jars/embedded/annulus-embedded.jar")) {
            List<String> others = jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .filter(name -> !name.matches(allowed))
                    .toList();

            assertEquals(List.of(), others);
        }
    }

    @ParameterizedTest
    @CsvSource({"embedded, libraries", "libraries, embedded"})
    void hostUsesItsOwnLibrariesWithItsOwnSettings(String first, String second) throws Exception {
        Host.Result result = new Host(directory).run(LIBRARY_FLAGS, LibrariesHost.class, first, second);

        result.assertPrinted(
                "aeron: own message",
                "term length: 131072",
                "chronicle: own excerpt",
                "sync mode: ASYNC",
                "visitors: before,after");
        assertTrue(result.output().lines().anyMatch(line -> line.matches("page size: [1-9]\\d+")), result.output());
    }

    @Test
    void nodeIgnoresTheSettingsOfTheHostsLibrariesAndLeavesNoTrace() throws Exception {
        Files.writeString(directory.resolve("system.properties"), "host.secret=swordfish");
        List<String> flags = new ArrayList<>(Host.LIBRARY_PROPERTIES);
        flags.addAll(List.of("-Dannulus.jit.directive=false", "-Dorg.slf4j.simpleLogger.defaultLogLevel=debug"));

        Host.Result result = new Host(directory).run(flags, WatchfulHost.class, "embedded");

        result.assertPrinted("visitors: embedded", "new properties: []", "shutdown hooks: []", "directive: false");
        assertFalse(result.output().contains("swordfish"), result.output());
    }

    @Test
    @EnabledForJreRange(minVersion = 23)
    void deniedUnsafeNamesTheFlagThatWorks() throws Exception {
        String deny = "--sun-misc-unsafe-memory-access=deny";
        String allow = "--sun-misc-unsafe-memory-access=allow";
        Host host = new Host(directory);

        Host.Result denied = host.run(List.of(deny), EmbeddedHost.class, "embedded");

        assertNotEquals(0, denied.exitCode());
        assertTrue(denied.output().contains("Add " + allow + " to the java command."), denied.output());
        host.run(List.of(deny, allow), EmbeddedHost.class, "embedded").assertPrinted("visitors: embedded");
    }
}
