package io.annulus.regions;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PackageOrderTest {
    private static final Path SOURCES = Path.of("src/main/java/io/annulus/regions");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?io\\.annulus\\.regions\\.([a-z]*)");
    private static final List<String> ORDER =
            List.of("", "message", "local", "link", "purge", "send", "receive", "node", "tls", "osgi");

    @Test
    void noPackageImportsALaterOneSoThereIsNoCycle() throws IOException {
        try (Stream<Path> all = Files.walk(SOURCES)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                int own = ORDER.indexOf(SOURCES.relativize(file.getParent()).toString());
                assertTrue(own >= 0, file + " is in a package that is not listed");
                IMPORT.matcher(Files.readString(file))
                        .results()
                        .forEach(
                                found -> assertTrue(ORDER.indexOf(found.group(1)) <= own, file + ": " + found.group()));
            }
        }
    }
}
