package io.annulus.support.path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.support.config.Types;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserPathsTest {
    private static final Path HOME = Path.of("/home/kv");

    @TempDir
    Path working;

    @Test
    void aLeadingTildeIsExpandedOrNamed() {
        assertEquals(HOME, plain(HOME, "~"));
        assertEquals(HOME.resolve("a/~b"), plain(HOME, "~/a/~b"));
        assertEquals(Path.of("./~a"), plain(HOME, "./~a"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> plain(HOME, "~other/a"))
                .getMessage()
                .contains("~ in '~other/a'"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> plain(Path.of("?"), "~/a"))
                .getMessage()
                .contains("no home"));
        assertFalse(Types.PATH.parser().apply("~/a").startsWith("~"));
    }

    @Test
    void aDirectoryThatAnEarlierReleaseCreatedStaysInUse() throws IOException {
        Files.createDirectories(working.resolve("~/data"));
        assertEquals(Path.of("~/data"), plain(HOME, "~/data"));
    }

    @Test
    void underTheLauncherNothingNewLandsInItsDirectory() throws IOException {
        UserPaths paths =
                new UserPaths(HOME, working, Optional.of(Path.of("/src")), Optional.of(Path.of("/src/.annulus")));
        Files.createDirectory(working.resolve("data"));
        Files.createFile(working.resolve("users"));
        assertEquals(Path.of("/src/data"), paths.resolve(Path.of("data")));
        assertEquals(Path.of("users"), paths.resolve(Path.of("users")));
        assertThrows(IllegalArgumentException.class, () -> paths.resolve(Path.of("a/../.annulus/node1/x")));
    }

    private Path plain(Path home, String text) {
        return new UserPaths(home, working, Optional.empty(), Optional.empty()).resolve(Path.of(text));
    }
}
