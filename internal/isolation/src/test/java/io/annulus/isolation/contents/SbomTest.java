package io.annulus.isolation.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SbomTest {

    @TempDir
    private Path root;

    @BeforeEach
    void writeDistribution() throws IOException {
        Files.writeString(root.resolve("LICENSE"), "");
        Files.writeString(
                root.resolve("NOTICE"), "  org.one    MIT          One\n  org.one.b  MIT AND ISC  Part of it\n");
        Files.writeString(root.resolve("pom.properties"), "groupId=org.one.a\nartifactId=inlined\nversion=1\n");
        Files.writeString(
                root.resolve("bom.json"), "{\"metadata\":{\"component\":{\"bom-ref\":\"own\",\"name\":\"own\"}}}");
        jar("system/org/one/b/nested/2/nested-2.jar");
    }

    @Test
    void addsEachLibraryOnceWithItsLicense() throws IOException {
        complete();
        JsonNode sbom = complete();

        assertEquals(
                List.of("pkg:maven/org.one.a/inlined@1?type=jar", "pkg:maven/org.one.b/nested@2?type=jar"),
                sbom.findValuesAsText("purl"));
        assertEquals(List.of("MIT", "MIT AND ISC"), sbom.findValuesAsText("expression"));
        assertEquals(2, sbom.at("/dependencies/0/dependsOn").size());
    }

    @Test
    void refusesALibraryThatTheNoticeOmits() throws IOException {
        jar("system/org/oneself/other/1/other-1.jar");
        assertRefused("org.oneself, which its NOTICE does not list");
    }

    @Test
    void refusesAnUnknownJar() throws IOException {
        jar("lib/unknown.jar");
        assertRefused("unknown.jar, which cannot be identified");
    }

    @Test
    void refusesANestedBundleWithoutLicense() throws IOException {
        jar("lib/annulus-shell.jar");
        assertRefused("annulus-shell.jar has no LICENSE");
    }

    private void assertRefused(String text) {
        String message =
                assertThrows(IllegalStateException.class, this::complete).getMessage();
        assertTrue(message.contains(text), message);
    }

    private JsonNode complete() throws IOException {
        Sbom.main(new String[] {root.toString(), root.resolve("bom.json").toString()});
        return new ObjectMapper().readTree(root.resolve("bom.json").toFile());
    }

    private void jar(String path) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        new ZipOutputStream(Files.newOutputStream(root.resolve(path))).close();
    }
}
