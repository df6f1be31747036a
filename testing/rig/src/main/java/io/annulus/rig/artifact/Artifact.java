package io.annulus.rig.artifact;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Manifest;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A compiled module on the class path: a jar or a directory of classes. */
public record Artifact(Path location) {

    private static final String MANIFEST = "META-INF/MANIFEST.MF";

    public static Artifact containing(Class<?> type) {
        try {
            return new Artifact(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        } catch (URISyntaxException e) {
            throw new IllegalStateException("The location of " + type + " is not a path.", e);
        }
    }

    /** The bundles of Annulus, by symbolic name. */
    public static Map<String, Artifact> bundles() throws IOException {
        Map<String, Artifact> bundles = new TreeMap<>();
        for (URL url : Collections.list(Artifact.class.getClassLoader().getResources(MANIFEST))) {
            Artifact artifact = new Artifact(
                    url.openConnection() instanceof JarURLConnection jar
                            ? Path.of(URI.create(jar.getJarFileURL().toString()))
                            : Path.of(URI.create(url.toString())).getParent().getParent());
            String name = artifact.header("Bundle-SymbolicName").split(";")[0];
            if (name.startsWith("io.annulus.")) {
                bundles.put(name, artifact);
            }
        }
        return bundles;
    }

    /** A header of the manifest, or the empty string. */
    public String header(String name) throws IOException {
        byte[] bytes = read("META-INF", "MANIFEST\\.MF").getOrDefault("MANIFEST.MF", new byte[0]);
        String value = new Manifest(new ByteArrayInputStream(bytes))
                .getMainAttributes()
                .getValue(name);
        return value == null ? "" : value;
    }

    /** The classes below {@code io.annulus} without the relocated libraries, loaded but not initialized. */
    public List<Class<?>> classes() {
        return classesMentioning("").toList();
    }

    /** The classes of all bundles that have an annotation. Unrelated ones are not loaded, because some need more than the class path has. */
    public static List<Class<?>> annotated(Class<? extends Annotation> annotation) throws IOException {
        return bundles().values().stream()
                .flatMap(bundle -> bundle.classesMentioning(annotation.descriptorString()))
                .filter(type -> type.isAnnotationPresent(annotation))
                .toList();
    }

    private Stream<Class<?>> classesMentioning(String text) {
        return read("io/annulus", "(?!.*/shaded/)[^-]*\\.class").entrySet().stream()
                .filter(file -> new String(file.getValue(), StandardCharsets.ISO_8859_1).contains(text))
                .map(file -> load("io.annulus."
                        + file.getKey().replaceFirst("\\.class$", "").replace('/', '.')));
    }

    /** The root elements of the XML files directly in a folder. */
    public List<Element> xml(String folder) {
        return read(folder, "[^/]*\\.xml").values().stream()
                .map(Artifact::parse)
                .toList();
    }

    /** The files below a folder whose relative paths match a regular expression. */
    public Map<String, byte[]> read(String folder, String pattern) {
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location)) {
            Path root = jar == null ? location.resolve(folder) : jar.getPath(folder);
            Map<String, byte[]> contents = new TreeMap<>();
            try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
                for (Path file : files.toList()) {
                    String name = root.relativize(file).toString();
                    if (name.matches(pattern)) {
                        contents.put(name, Files.readAllBytes(file));
                    }
                }
            }
            return contents;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + location, e);
        }
    }

    public static Class<?> load(String name) {
        try {
            return Class.forName(name, false, Artifact.class.getClassLoader());
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new IllegalStateException("Cannot load " + name + ". Add what it needs to the test's pom.xml.", e);
        }
    }

    public static Element parse(byte[] xml) {
        try {
            return DocumentBuilderFactory.newDefaultNSInstance()
                    .newDocumentBuilder()
                    .parse(new ByteArrayInputStream(xml))
                    .getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new IllegalStateException("Cannot parse an XML descriptor.", e);
        }
    }

    /** The descendants that have a name, in any namespace. */
    public static List<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}
