package io.annulus.itests.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import aQute.bnd.differ.Baseline;
import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.header.Parameters;
import aQute.bnd.osgi.Jar;
import aQute.bnd.osgi.Processor;
import aQute.bnd.service.diff.Delta;
import aQute.bnd.service.diff.Diff;
import aQute.bnd.version.Version;
import io.annulus.rig.artifact.Artifact;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs bnd's baseline check against the released bundles in {@code baseline/bundles}. */
class PackageVersionsTest {
    private static final Path RELEASES = Path.of("baseline/bundles");

    private static final String SPI = "io.annulus.spi.";

    static List<Path> releasedBundles() throws IOException {
        try (Stream<Path> files = Files.walk(RELEASES)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releasedBundles")
    void versionsFollowTheChangesSinceARelease(Path file) throws Exception {
        List<String> faults = new ArrayList<>();
        try (Processor reporter = new Processor();
                Jar released = new Jar(file.toFile());
                Jar built = new Jar(
                        Artifact.bundles().get(released.getBsn()).location().toFile())) {
            Set<String> exports = exports(built);
            exports(released).stream()
                    .filter(export -> !export.startsWith(SPI)
                            && !exports.contains(export)
                            && hasProviderType(released, export.split(" ")[0]))
                    .forEach(export ->
                            faults.add(export + " must stay exported for released implementers. Add it to bnd.bnd."));
            for (Baseline.Info info : new Baseline(reporter, new DiffPluginImpl()).baseline(built, released, null)) {
                fault(info)
                        .ifPresent(fault -> faults.add(info.packageName + " " + fault
                                + changes(info.packageDiff, info.packageDiff.getDelta(), "")
                                        .limit(5)
                                        .collect(Collectors.joining())));
            }
        }
        assertEquals("", String.join("\n", faults));
    }

    @Test
    void bundlesImportOneMinorVersionOfTheSpi() throws IOException {
        int checked = 0;
        for (Artifact bundle : Artifact.bundles().values()) {
            Parameters imports = new Parameters(bundle.header("Import-Package"));
            for (String name : imports.keySet()) {
                if (name.startsWith(SPI)) {
                    String range = imports.get(name).getVersion();
                    assertTrue(
                            range.matches("\\[0\\.\\d+,0\\.\\d+\\)"),
                            bundle + " imports " + name + " " + range
                                    + ". Add io.annulus.spi.*;provide:=true to Import-Package.");
                    checked++;
                }
            }
        }
        assertNotEquals(0, checked);
    }

    /** Every importer of the SPI has a provider's range, so there a minor step is enough for a breaking change. */
    private static Optional<String> fault(Baseline.Info info) {
        Delta delta = info.packageDiff.getDelta();
        boolean breaks = delta == Delta.MAJOR || delta == Delta.REMOVED;
        if (breaks && !info.packageName.startsWith(SPI)) {
            return Optional.of("breaks released consumers:");
        }
        if (delta == Delta.REMOVED) {
            return Optional.empty();
        }
        if (info.newerVersion.getMajor() > 0) {
            return Optional.of("must stay below 1.0, because released consumers import [0.1,1).");
        }
        Version needed = breaks ? info.olderVersion.bumpMinor() : info.suggestedVersion;
        // bnd's own verdict, info.mismatch, excuses every version below 1.0.
        return delta != Delta.ADDED && info.newerVersion.compareTo(needed) < 0
                ? Optional.of("needs @Version(\"" + needed + "\") in its package-info:")
                : Optional.empty();
    }

    private static Stream<String> changes(Diff diff, Delta severity, String path) {
        return diff.getChildren().stream().flatMap(child -> switch (child.getDelta()) {
            case ADDED, REMOVED -> Stream.of("\n  " + child.getDelta() + path + " " + child.getName());
            default ->
                child.getDelta() == severity ? changes(child, severity, path + " " + child.getName()) : Stream.empty();
        });
    }

    private static boolean hasProviderType(Jar jar, String name) {
        return jar.getDirectory(name.replace('.', '/')).values().stream().anyMatch(file -> {
            try (InputStream in = file.openInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("versioning/ProviderType;");
            } catch (Exception e) {
                throw new IllegalStateException("Cannot read " + file, e);
            }
        });
    }

    /** Each as a name, a space, and the major and minor version. */
    private static Set<String> exports(Jar jar) throws Exception {
        return new Parameters(jar.getManifest().getMainAttributes().getValue("Export-Package"))
                .entrySet().stream()
                        .map(export -> Processor.removeDuplicateMarker(export.getKey()) + " "
                                + export.getValue().getVersion().replaceFirst("\\.\\d+$", ""))
                        .collect(Collectors.toSet());
    }
}
