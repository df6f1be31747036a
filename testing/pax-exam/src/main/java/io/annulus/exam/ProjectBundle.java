package io.annulus.exam;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Finds the bundle that the project under test has built. */
final class ProjectBundle {

    private ProjectBundle() {}

    /** Failsafe puts the project's jar on the class path, which tells it from the jars of earlier versions. */
    static Path in(Path target, String classPath) {
        List<Path> jars = Stream.ofNullable(target.toFile().listFiles())
                .flatMap(Stream::of)
                .filter(file -> file.isFile() && file.getName().endsWith(".jar"))
                .map(File::toPath)
                .sorted()
                .toList();
        if (jars.isEmpty()) {
            throw new IllegalStateException(
                    target + " has no jar. Name the test class ...IT and run 'mvn verify', which builds it first.");
        }
        List<String> entries = List.of(classPath.split(File.pathSeparator));
        List<Path> current =
                jars.stream().filter(jar -> entries.contains(jar.toString())).toList();
        List<Path> candidates = current.isEmpty() ? jars : current;
        List<Path> bundles = candidates.stream().filter(ProjectBundle::isBundle).toList();
        if (bundles.isEmpty()) {
            throw new IllegalStateException("None of " + candidates
                    + " is a bundle: the manifest has no Bundle-SymbolicName. Build the jar with bnd-maven-plugin.");
        }
        if (bundles.size() > 1) {
            throw new IllegalStateException("The project has several bundles, " + bundles
                    + ". Run 'mvn clean verify', or select one with withApplication(bundle(URL)).");
        }
        return bundles.get(0);
    }

    private static boolean isBundle(Path jar) {
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            return manifest != null && manifest.getMainAttributes().getValue("Bundle-SymbolicName") != null;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + jar + ". Build it again.", e);
        }
    }
}
