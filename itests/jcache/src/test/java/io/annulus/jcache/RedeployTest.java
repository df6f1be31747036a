package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.tools.ToolProvider;
import org.hibernate.cache.spi.entry.StandardCacheEntryImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two versions of an application on one cache. */
class RedeployTest {
    private static final String SOURCE = """
            package app;
            import java.io.Serializable;
            public class Values extends java.util.ArrayList<Object> {
                static class Plain implements Serializable { int %1$s; }
                static class Versioned implements Serializable { static final long serialVersionUID = 1; int %1$s; }
                record Row(int %1$s) implements Serializable {}
                enum Unit { %1$s }
                static class Only%1$s implements Serializable {}
                { add(new Plain()); add(new Versioned()); add(new Row(1)); add(Unit.%1$s); add(new Only%1$s()); }
            }
            """;

    @Test
    void anEntryWhoseClassHasChangedIsAMiss(@TempDir Path directory) throws Exception {
        CacheRing ring = new CacheRing(1);
        try (URLClassLoader first = compile(directory, "cents");
                URLClassLoader second = compile(directory, "euros")) {
            Cache<Object, Object> before = ring.manager(0, first).createCache("rows", new MutableConfiguration<>());
            Cache<Object, Object> after = ring.manager(1, second).createCache("rows", new MutableConfiguration<>());
            List<Object> values = new ArrayList<>(
                    (List<?>) first.loadClass("app.Values").getConstructor().newInstance());
            values.add(hibernateEntryOf("app.Values$Plain"));

            for (Object value : values) {
                before.putAll(Map.of("a", value, "b", value, value, "under a changed key"));

                assertNull(after.get("a"), value.toString());
                assertFalse(after.containsKey("a"));
                assertEquals(Map.of(), after.getAll(Set.of("a")));
                assertFalse(after.iterator().hasNext());
                assertNotNull(before.get("a"));
                assertTrue(after.putIfAbsent("a", "new"));
                after.removeAll();
                assertFalse(before.iterator().hasNext());
            }
        }
    }

    private static Object hibernateEntryOf(String entity) throws ReflectiveOperationException {
        Constructor<?> constructor =
                StandardCacheEntryImpl.class.getDeclaredConstructor(Serializable[].class, String.class, Object.class);
        constructor.setAccessible(true);
        return constructor.newInstance(new Serializable[] {1}, entity, null);
    }

    private static URLClassLoader compile(Path directory, String field) throws IOException {
        Path classes = Files.createDirectory(directory.resolve(field));
        Path source = Files.writeString(classes.resolve("Values.java"), String.format(Locale.ROOT, SOURCE, field));
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classes.toString(),
                                "-d",
                                classes.toString(),
                                source.toString()));
        return new URLClassLoader(new URL[] {classes.toUri().toURL()});
    }
}
