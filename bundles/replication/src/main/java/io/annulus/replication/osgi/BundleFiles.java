package io.annulus.replication.osgi;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;

/** Reads the declarations in a bundle's jar, with patterns, because no extender tells what it has ignored. */
final class BundleFiles {

    private static final String CONFIGURATIONS = "OSGI-INF/configurator";
    private static final String COMPONENTS = "Service-Component";
    private static final String BEANS = "Bundle-Blueprint";
    private static final Pattern JSON_COMMENT = Pattern.compile("(?ms)^\\s*(?://[^\\n]*|/\\*.*?\\*/)");
    private static final Pattern XML_COMMENT = Pattern.compile("(?s)<!--.*?-->");
    private static final Pattern REFERENCE = Pattern.compile("<(?:\\w+:)?reference\\s[^>]*>");

    /** A filter, or a reference to all services. */
    private static final Pattern CHOOSES = Pattern.compile("\\s(?:target|filter|component-name)\\s*=|\\.\\.n");

    /** A component whose properties or configuration may give a reference its filter. */
    private static final Pattern CONFIGURED = Pattern.compile("\\.target[\"']|configuration-policy=[\"']require");

    private BundleFiles() {}

    /** The texts of its files for the Configurator, without the comments that begin a line. */
    static List<String> configurations(Bundle bundle) {
        Enumeration<String> paths = bundle.getEntryPaths(CONFIGURATIONS);
        return paths == null
                ? List.of()
                : Collections.list(paths).stream()
                        .filter(path -> path.endsWith(".json"))
                        .map(path -> JSON_COMMENT
                                .matcher(text(bundle.getEntry(path)))
                                .replaceAll(""))
                        .toList();
    }

    static boolean hasComponents(Bundle bundle) {
        return bundle.getHeaders("").get(COMPONENTS) != null;
    }

    static boolean hasBeans(Bundle bundle) {
        return beans(bundle).findAny().isPresent();
    }

    /** Whether a component or a bean takes any one service of a type. */
    static boolean hasUnfilteredReference(Bundle bundle, Class<?> type) {
        return Stream.concat(entries(bundle, COMPONENTS, ""), beans(bundle))
                .anyMatch(entry -> hasUnfilteredReference(text(entry), type));
    }

    static boolean hasUnfilteredReference(String xml, Class<?> type) {
        Pattern ofType = Pattern.compile("interface\\s*=\\s*[\"']" + Pattern.quote(type.getName()) + "[\"']");
        return !CONFIGURED.matcher(xml).find()
                && REFERENCE
                        .matcher(XML_COMMENT.matcher(xml).replaceAll(""))
                        .results()
                        .anyMatch(found -> ofType.matcher(found.group()).find()
                                && !CHOOSES.matcher(found.group()).find());
    }

    private static Stream<URL> beans(Bundle bundle) {
        return entries(bundle, BEANS, "OSGI-INF/blueprint/");
    }

    /** The files that a header lists. A path may end in a pattern, or name a folder of XML files. */
    private static Stream<URL> entries(Bundle bundle, String header, String otherwise) {
        return Stream.of(Objects.toString(bundle.getHeaders("").get(header), otherwise)
                        .split(","))
                .map(clause -> clause.replaceFirst(";.*", "").trim())
                .filter(path -> !path.isEmpty())
                .flatMap(path -> {
                    int name = path.lastIndexOf('/') + 1;
                    Enumeration<URL> found = bundle.findEntries(
                            "/" + path.substring(0, name).replaceFirst("^/", ""),
                            name == path.length() ? "*.xml" : path.substring(name),
                            false);
                    return found == null ? Stream.empty() : Collections.list(found).stream();
                });
    }

    private static String text(URL entry) {
        try (InputStream in = entry.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
