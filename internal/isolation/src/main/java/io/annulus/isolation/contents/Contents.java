package io.annulus.isolation.contents;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Identifies the libraries in an artifact and its nested jars, by their {@code pom.properties} or their path in a Maven repository. */
public final class Contents {
    private static final Pattern IN_REPOSITORY =
            Pattern.compile("(?:system|repository)/(.+)/([^/]+)/([^/]+)/[^/]+\\.jar");

    private Contents() {}

    /**
     * Reads a jar, a kar or the directory of a distribution. The result is sorted, and includes Annulus artifacts.
     *
     * @throws IllegalStateException if a nested jar cannot be identified, LICENSE is missing or NOTICE omits a library
     */
    public static List<Library> of(Path artifact) throws IOException {
        List<Library> found =
                Files.isDirectory(artifact) ? scan(artifact, notice(artifact, artifact)) : scanOwn(artifact);
        return found.stream()
                .distinct()
                .sorted(Comparator.comparing(Library::purl))
                .toList();
    }

    private static List<Library> scanOwn(Path archive) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            return scan(zip.getPath("/"), notice(archive, zip.getPath("/META-INF")));
        }
    }

    private static Notice notice(Path artifact, Path directory) throws IOException {
        if (!Files.exists(directory.resolve("LICENSE"))) {
            throw new IllegalStateException(artifact + " has no LICENSE in " + directory + ". Add the project's.");
        }
        Path file = directory.resolve("NOTICE");
        return new Notice(artifact.toString(), Files.exists(file) ? Files.readString(file) : "");
    }

    private static List<Library> scan(Path root, Notice notice) throws IOException {
        List<Library> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                if (file.endsWith("pom.properties")) {
                    found.add(describedBy(file, notice));
                } else if (file.toString().endsWith(".jar")) {
                    found.addAll(scanNested(root, file, notice));
                }
            }
        }
        return found;
    }

    private static List<Library> scanNested(Path root, Path jar, Notice notice) throws IOException {
        if (jar.getFileName().toString().startsWith("annulus-")) {
            return scanOwn(jar);
        }
        List<Library> found = new ArrayList<>();
        Matcher path = IN_REPOSITORY.matcher(root.relativize(jar).toString().replace(File.separatorChar, '/'));
        if (path.matches()) {
            found.add(library(path.group(1).replace('/', '.'), path.group(2), path.group(3), notice));
        }
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            found.addAll(scan(zip.getPath("/"), notice));
        }
        if (found.isEmpty()) {
            throw new IllegalStateException(notice.artifact() + " contains " + jar
                    + ", which cannot be identified. It needs a pom.properties or a path in a Maven repository.");
        }
        return found;
    }

    private static Library describedBy(Path file, Notice notice) throws IOException {
        Properties pom = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            pom.load(in);
        }
        if (!pom.keySet().containsAll(List.of("groupId", "artifactId", "version"))) {
            throw new IllegalStateException(
                    file + " in " + notice.artifact() + " needs groupId, artifactId and version, but has " + pom);
        }
        return library(pom.getProperty("groupId"), pom.getProperty("artifactId"), pom.getProperty("version"), notice);
    }

    private static Library library(String group, String name, String version, Notice notice) {
        return new Library(
                group, name, version, group.startsWith("io.annulus") ? "Apache-2.0" : notice.licenseOf(group));
    }
}
