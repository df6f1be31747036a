package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.isolation.contents.Contents;
import io.annulus.isolation.contents.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks into the built artifacts. {@link Contents} fails on a missing LICENSE, and on a library that NOTICE omits. */
class PublishedArtifactsIT {
    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final String VERSION = System.getProperty("annulus.version");
    private static final List<String> RELOCATED = List.of(
            "aeron-client",
            "aeron-driver",
            "agrona",
            "aircompressor",
            "chronicle-bytes",
            "chronicle-core",
            "chronicle-queue",
            "chronicle-threads",
            "chronicle-wire",
            "jctools-core",
            "posix");

    @Test
    void theBomListsExactlyThePublishedModules() throws IOException {
        Set<String> expected = new TreeSet<>();
        for (String module : published()) {
            expected.add(artifactId(module));
        }

        assertEquals(expected, new TreeSet<>(find("bom", "<artifactId>(annulus-.*)</")));
    }

    @Test
    void everyForeignClassInABundleBelongsToAListedLibrary() throws IOException {
        List<String> bundles = new ArrayList<>(List.of("embedded"));
        List<String> inFeatures = find("features", "<artifactId>(.*)</");
        for (String module : published()) {
            if (Files.exists(ROOT.resolve(module).resolve("bnd.bnd")) && inFeatures.contains(artifactId(module))) {
                bundles.add(module);
            }
        }
        assertTrue(bundles.contains("operations/shell"), bundles::toString);
        for (String module : bundles) {
            Path jar = artifact(module, "jar");
            List<String> groups = Contents.of(jar).stream()
                    .map(Library::group)
                    .filter(group -> !group.equals("io.annulus"))
                    .toList();
            for (String vendor : foreignVendors(jar)) {
                assertTrue(
                        groups.stream().anyMatch(group -> group.contains(vendor)),
                        jar + " has classes of " + vendor + " without a pom.properties");
            }
            if (!groups.isEmpty()) {
                assertFalse(
                        find(module, "(sbom.contents.skip>false)").isEmpty(),
                        module + " must set annulus.sbom.contents.skip to false");
            }
        }
    }

    @Test
    void theEmbeddedJarListsItsLibraries() throws IOException {
        assertLists(artifact("embedded", "jar"));
    }

    @Test
    void theKarListsItsLibraries() throws IOException {
        assertLists(artifact("kar", "kar"), "lz4-java", "cache-api", "jackson-databind");
    }

    @Test
    void theKarHasTheBundlesOfEveryFeature() throws IOException {
        try (ZipFile kar = new ZipFile(artifact("kar", "kar").toFile())) {
            String features = Files.readString(ROOT.resolve("features/target/feature/feature.xml"));
            List<String> bundles = Pattern.compile("mvn:([^/]+)/([^/]+)/([^/<]+)</bundle>")
                    .matcher(features)
                    .results()
                    .map(bundle -> String.join(
                            "/",
                            "repository",
                            bundle.group(1).replace('.', '/'),
                            bundle.group(2),
                            bundle.group(3),
                            bundle.group(2) + "-" + bundle.group(3) + ".jar"))
                    .toList();

            assertFalse(bundles.isEmpty());
            assertEquals(
                    List.of(),
                    bundles.stream().filter(jar -> kar.getEntry(jar) == null).toList());
        }
    }

    @Test
    void theDistributionListsItsLibraries(@TempDir Path directory) throws Exception {
        String archive = artifact("karaf-assembly", "tar.gz").toString();
        assertEquals(
                0,
                new ProcessBuilder("tar", "xzf", archive, "-C", directory.toString())
                        .start()
                        .waitFor());

        assertLists(
                directory.resolve("annulus-" + VERSION), "lz4-java", "jackson-core", "bcprov-jdk18on", "log4j-core");
    }

    private static void assertLists(Path artifact, String... further) throws IOException {
        List<String> names = Contents.of(artifact).stream().map(Library::name).toList();
        assertTrue(names.containsAll(RELOCATED) && names.containsAll(List.of(further)), names::toString);
    }

    /** The second part of each foreign package's name, which relocation keeps: "agrona" for org.agrona. */
    private static List<String> foreignVendors(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name ->
                            name.replaceFirst("^io/annulus/[a-z]+/shaded", "").split("/")[1])
                    .filter(vendor -> !vendor.equals("annulus"))
                    .distinct()
                    .toList();
        }
    }

    private static List<String> published() throws IOException {
        List<String> modules = new ArrayList<>();
        for (String module : find(".", "<module>(.*)</")) {
            if (!module.startsWith("examples/")
                    && find(module, "<(annulus.unpublished|maven.deploy.skip)>true")
                            .isEmpty()) {
                modules.add(module);
            }
        }
        return modules;
    }

    private static Path artifact(String module, String extension) throws IOException {
        return ROOT.resolve(module).resolve("target").resolve(artifactId(module) + "-" + VERSION + "." + extension);
    }

    private static String artifactId(String module) throws IOException {
        return find(module, "(?m)^ {2}<artifactId>(.*)</").get(0);
    }

    private static List<String> find(String module, String regex) throws IOException {
        String pom = Files.readString(ROOT.resolve(module).resolve("pom.xml"));
        return Pattern.compile(regex)
                .matcher(pom)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
