package io.annulus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A package imports only packages of lower layers, so there are no cycles. */
class PackageLayersTest {

    private static final Path SOURCES = Path.of("src/main/java/io/annulus/replication");
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?io\\.annulus\\.replication\\.([a-z]*)");
    private static final String ROOT = "";

    /** Lowest first. A new package must be added here. */
    private static final List<Set<String>> LAYERS = List.of(
            Set.of("quorum", "load", "fence"),
            Set.of("context", "client"),
            Set.of("space"),
            Set.of("hint", "health", "journal", "lease", "operation"),
            Set.of("replica", "truncate", "update"),
            Set.of("expiry"),
            Set.of("read", "tombstone", "cas"),
            Set.of("write", "handoff", "catchup", "scan"),
            Set.of("outcome", "retire", "definition", "bulk"),
            Set.of("keys"),
            Set.of("feed"),
            Set.of("keyspace"),
            Set.of("admin", "region"),
            Set.of(ROOT),
            Set.of("osgi"));

    @Test
    void everyImportPointsToALowerLayer() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(SOURCES)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        assertTrue(files.contains(SOURCES.resolve("Replication.java")));
        Set<String> upward = new TreeSet<>();
        for (Path file : files) {
            String from = SOURCES.relativize(file.getParent()).toString();
            int layer = layerOf(from);
            for (Matcher imported = IMPORT.matcher(Files.readString(file)); imported.find(); ) {
                String to = imported.group(1);
                if (!to.equals(from) && layerOf(to) >= layer) {
                    upward.add(SOURCES.relativize(file) + " imports package '" + to + "'");
                }
            }
        }
        assertEquals(Set.of(), upward);
    }

    @Test
    void classesOfTheHandleFormNoCycle() throws IOException {
        for (String name : List.of("keyspace", "keys", "operation", "bulk")) {
            Map<String, Set<String>> uses = new TreeMap<>();
            try (Stream<Path> files = Files.list(SOURCES.resolve(name))) {
                for (Path file : files.toList()) {
                    String type = file.getFileName().toString().replace(".java", "");
                    String code = Files.readString(file).replaceAll("(?s)/\\*.*?\\*/", "");
                    uses.put(type, new TreeSet<>(List.of(code.split("\\W+"))));
                    uses.get(type).remove(type);
                }
            }
            for (int rounds = uses.size(); rounds > 0; rounds--) {
                uses.values().removeIf(used -> Collections.disjoint(used, uses.keySet()));
            }
            assertEquals(Set.of(), uses.keySet(), "Classes of '" + name + "' that lead into a cycle");
        }
    }

    private static int layerOf(String name) {
        for (int i = 0; i < LAYERS.size(); i++) {
            if (LAYERS.get(i).contains(name)) {
                return i;
            }
        }
        throw new AssertionError("Package '" + name + "' has no layer.");
    }
}
