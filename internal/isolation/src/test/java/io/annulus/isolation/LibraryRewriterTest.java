package io.annulus.isolation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryRewriterTest {

    private static final String HOST_SIZE = "library.host.size";

    @TempDir
    Path classes;

    /** Stands for a library. */
    public static final class Reader implements Supplier<List<Object>> {
        @Override
        public List<Object> get() {
            return List.of(
                    Integer.getInteger(HOST_SIZE, 1),
                    Long.getLong("library.own.size", 2),
                    System.getProperty(HOST_SIZE, "hidden"),
                    System.getProperty("os.name"));
        }
    }

    public static final class Writer implements Supplier<Boolean> {
        @Override
        public Boolean get() {
            System.setProperty(HOST_SIZE, "8");
            System.getProperties().put(HOST_SIZE, "9");
            Thread hook = new Thread();
            Runtime.getRuntime().addShutdownHook(hook);
            return Runtime.getRuntime().removeShutdownHook(hook);
        }
    }

    public static final class Clearer implements Supplier<String> {
        @Override
        public String get() {
            return System.clearProperty(HOST_SIZE);
        }
    }

    @AfterEach
    void clearProperty() {
        System.clearProperty(HOST_SIZE);
    }

    @Test
    void librarySeesItsSettingsAndThePlatformButNotTheHost() throws Exception {
        System.setProperty(HOST_SIZE, "7");
        rewrite(Reader.class);
        Files.writeString(classes.resolve("own").resolve(LibraryHost.SETTINGS_FILE), "library.own.size=3");

        assertEquals(List.of(1, 3L, "hidden", System.getProperty("os.name")), run(Reader.class));
    }

    @Test
    void librarySetsNoPropertyAndAddsNoHook() throws Exception {
        rewrite(Writer.class);

        assertEquals(false, run(Writer.class));
        assertNull(System.getProperty(HOST_SIZE));
    }

    @Test
    void secondRunChangesNothing() throws IOException {
        Path file = rewrite(Reader.class);
        byte[] once = Files.readAllBytes(file);

        LibraryRewriter.main(new String[] {classes.toString(), "own"});

        assertArrayEquals(once, Files.readAllBytes(file));
    }

    @Test
    void callWithoutAReplacementFailsTheBuild() {
        String message = assertThrows(IllegalStateException.class, () -> rewrite(Clearer.class))
                .getMessage();

        assertTrue(message.contains("Clearer calls clearProperty"), message);
    }

    /** The file is stored outside io/annulus, because the rewriter leaves that folder unchanged. */
    private Path rewrite(Class<?> type) throws IOException {
        Path file = classes.resolve("Library.class");
        try (InputStream in = type.getResourceAsStream("/" + fileName(type))) {
            Files.copy(in, file);
        }
        LibraryRewriter.main(new String[] {classes.toString(), "own"});
        return file;
    }

    private Object run(Class<?> type) throws IOException, ReflectiveOperationException {
        Path file = classes.resolve(fileName(type));
        Files.createDirectories(file.getParent());
        Files.move(classes.resolve("Library.class"), file);
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, null)) {
            return ((Supplier<?>)
                            loader.loadClass(type.getName()).getConstructor().newInstance())
                    .get();
        }
    }

    private static String fileName(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }
}
