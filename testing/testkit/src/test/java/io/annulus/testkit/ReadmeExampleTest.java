package io.annulus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.map.Maps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the README's example with the imports that it names, and runs it on two nodes. */
class ReadmeExampleTest {
    private static final String IMPORTS = """
            import io.annulus.api.map.Maps;
            import java.util.*;
            import java.util.concurrent.*;
            import org.osgi.service.component.annotations.*;
            """;

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3);

    @Test
    void theExampleIsShortAndRuns(TestCluster cluster, @TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        Matcher block = Pattern.compile("(?s)```java\n(.*?)```").matcher(Files.readString(Path.of("../../README.md")));
        assertTrue(
                block.find() && block.group(1).lines().count() < 10, "The README has no example of under ten lines.");
        Path source = Files.writeString(folder.resolve("Shop.java"), IMPORTS + block.group(1));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, "-proc:none", source.toString());
        assertEquals(0, status, messages.toString(UTF_8));

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, Maps.class.getClassLoader())) {
            loader.loadClass("Shop").getConstructor(Maps.class).newInstance(cluster.maps(1));
            loader.loadClass("Shop").getConstructor(Maps.class).newInstance(cluster.maps(2));

            assertEquals(
                    2L,
                    cluster.maps(3)
                            .consistent("stock", String.class, Long.class)
                            .get("tea"));
            assertEquals(
                    "{ada=Cart[items=[tea]]}",
                    cluster.maps(3)
                            .available("carts", String.class, loader.loadClass("Shop$Cart"))
                            .toString());
        }
    }
}
