package io.annulus.itests.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.support.config.Schema;
import io.annulus.support.config.keys.Schemas;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Karaf, embedded nodes and the test kit each wire a node by hand. This test reads their compiled classes, and fails when one of them
 * misses a configuration file, a reader of settings or an extension point that the Karaf components use.
 */
class WiringDriftTest {

    private static final Pattern MEMBER =
            Pattern.compile("= (?:Field|Method|InterfaceMethod)ref .*// io/annulus/(?:\\w+/)*([\\w$]+\\.\\w+):(\\S+)");

    private static final List<String> NODE_MODULES = List.of(
            "bundles/runtime",
            "bundles/membership",
            "bundles/ring",
            "bundles/replication",
            "bundles/repair",
            "bundles/backup",
            "bundles/regions",
            "storage-engine",
            "aeron-transport");

    /** Services come and go in Karaf, and files change while a node runs. */
    private static final Set<String> ONLY_IN_KARAF = Set.of(
            "MemoryStorage.limitBytes",
            "Replication.withdraw",
            "Replication.unlisten",
            "Replication.expectSingleton",
            "Replication.retuneKeyspace",
            "Replication.closeKeyspace",
            "Replication.newHandle",
            "Replication.limit",
            "Replication.closeHandle",
            "Replication.withdrawOnDrain",
            "Replication.liveKeyspaces",
            "Replication.awaitQuorum",
            "Replication.listenKeyspaces");

    /** The test kit simulates disk and network, starts from empty disks, and stops nodes without draining. */
    private static final Set<String> NOT_SIMULATED = Set.of(
            "BackupKeys.FILE",
            "BackupConfig.of",
            "StorageKeys.FILE",
            "DiskStorageConfig.of",
            "MemoryStorage.open",
            "TransportKeys.FILE",
            "TransportConfig.of",
            "TransportConfig.bindAddress",
            "TlsNetwork.open",
            "NodeSettingsParser.read",
            "Replication.configureKeyspaces");

    @Test
    void embeddedNodesAndTheTestKitWireAllThatKarafWires() throws IOException {
        Set<String> karaf = wiring(NODE_MODULES, file -> file.contains("/osgi/"));
        karaf.removeAll(ONLY_IN_KARAF);
        assertEquals(
                Schemas.OF_A_NODE.size(),
                karaf.stream().filter(name -> name.endsWith("Keys.FILE")).count(),
                karaf::toString);

        Set<String> embedded = wiring(List.of("embedded"), file -> true);
        assertEquals(Set.of(), missing(karaf, embedded), "not wired in embedded nodes");

        Set<String> testKit = wiring(List.of("testing/testkit"), file -> true);
        assertEquals(new TreeSet<>(NOT_SIMULATED), missing(karaf, testKit), "not wired in the test kit");
    }

    /** A setting that only a Karaf component reads would have no effect elsewhere. */
    @Test
    void everySettingIsReadByCodeThatAllWiringsShare() throws IOException {
        Set<String> read =
                references(NODE_MODULES, file -> !file.contains("/osgi/") && !file.contains("/support/"), line -> true);
        read.addAll(references(List.of("internal/support"), file -> !file.contains("/keys/"), line -> true));
        read.addAll(references(List.of("embedded"), file -> true, line -> line.contains("TransportKeys.KEY_FILE")));

        for (Schema schema : Schemas.OF_A_NODE) {
            String declaration = schema.pid().substring("annulus.".length()) + "Keys.";
            for (String key : schema.keys()) {
                String field = declaration + key.replace(".", "");
                assertTrue(
                        read.stream().anyMatch(name -> name.replace("_", "").equalsIgnoreCase(field)),
                        "nothing reads " + key + " of " + schema.pid());
            }
        }
    }

    private static Set<String> missing(Set<String> expected, Set<String> actual) {
        return expected.stream().filter(name -> !actual.contains(name)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Configuration files, methods outside the support module that take their values, and methods of the request path. */
    private static Set<String> wiring(List<String> modules, Predicate<String> files) throws IOException {
        return references(
                modules,
                files.and(file -> !file.contains("/support/")),
                line -> line.contains("Keys.FILE:")
                        || line.contains("/replication/Replication.")
                        || line.matches(".*// io/annulus/(?!support|.*/osgi/).*\\(.*config/Values;.*\\).*"));
    }

    private static Set<String> references(List<String> modules, Predicate<String> files, Predicate<String> lines)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-v", "-p"));
        for (String module : modules) {
            Path classes = Path.of("../..", module, "target/classes");
            try (Stream<Path> all = Files.walk(classes)) {
                for (Path file :
                        all.filter(path -> path.toString().endsWith(".class")).toList()) {
                    String content = Files.readString(file, ISO_8859_1);
                    if (files.test("/" + classes.relativize(file))
                            && (content.contains("support/config") || content.contains("replication/Replication;"))) {
                        arguments.add(file.toString());
                    }
                }
            }
        }
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int status = ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments.toArray(String[]::new));
        assertEquals(0, status, text::toString);
        return text.toString()
                .lines()
                .filter(lines)
                .flatMap(line -> MEMBER.matcher(line).results())
                .map(member -> member.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
