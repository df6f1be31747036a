package io.annulus.exam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectBundleTest {

    @TempDir
    Path target;

    @Test
    void theOnlyBundleIsFoundBesideOtherJars() throws IOException {
        jar("shop-1.0-sources.jar", "Created-By");
        Path bundle = jar("shop-1.0.jar", "Bundle-SymbolicName");

        assertEquals(bundle, ProjectBundle.in(target, ""));
    }

    @Test
    void theClassPathSelectsAmongVersions() throws IOException {
        jar("shop-1.0.jar", "Bundle-SymbolicName");
        Path current = jar("shop-1.1.jar", "Bundle-SymbolicName");

        assertEquals(current, ProjectBundle.in(target, current.toString()));
        assertRefused("several bundles");
    }

    @Test
    void aMissingOrPlainJarIsRefusedWithAdvice() throws IOException {
        assertRefused("mvn verify");
        jar("shop-1.0.jar", "Created-By");
        assertRefused("no Bundle-SymbolicName");
    }

    private void assertRefused(String advice) {
        String message = assertThrows(IllegalStateException.class, () -> ProjectBundle.in(target, ""))
                .getMessage();
        assertTrue(message.contains(advice), message);
    }

    private Path jar(String name, String header) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue(header, "shop");
        new JarOutputStream(Files.newOutputStream(target.resolve(name)), manifest).close();
        return target.resolve(name);
    }
}
