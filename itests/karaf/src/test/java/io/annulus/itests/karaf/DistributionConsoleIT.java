package io.annulus.itests.karaf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.CommandResult;
import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What the distribution's console shows to a viewer, and what it makes of users' text. Node and clients run in the POSIX locale. */
@EnabledOnOs(OS.LINUX)
@Tag("thorough")
class DistributionConsoleIT {

    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String SECRET = "hush-4711";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path work;

    private static KarafProcess karaf;
    private static ChildProcess node;

    @BeforeAll
    static void start() throws Exception {
        Path archive = ROOT.resolve(
                "karaf-assembly/target/annulus-karaf-assembly-" + System.getProperty("annulus.version") + ".tar.gz");
        karaf = KarafProcess.unpack(archive, Files.createDirectory(work.resolve("C #1")))
                .configure("users.properties", Map.of("viewer", "looking,viewer,ssh"))
                .configure("annulus.node.cfg", Map.of("port", Ports.free()))
                .configure("org.ops4j.pax.web.cfg", Map.of("org.ops4j.pax.web.ssl.keystore.password", SECRET))
                .environment("LC_ALL", "POSIX")
                .environment("EXTRA_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Duser.home=. -Ddatabase.login=" + SECRET);
        Files.copy(ROOT.resolve("container/annulus-console"), karaf.home().resolve("bin/annulus-console"));
        node = karaf.start();
        karaf.await("kv:put card " + SECRET, "written as", LIMIT.toSeconds());
        karaf.attempt("kv:put --hex 00 " + SECRET);
        karaf.attempt("kv:put card " + SECRET + "%x");
    }

    @AfterAll
    static void stop() {
        karaf.close();
    }

    @Test
    void aViewerMayNotReadConfigurationsLogsOrEvents() throws Exception {
        List<String> commands = List.of(
                "config:list",
                "config:property-list -p org.ops4j.pax.web",
                "config:property-get -p org.ops4j.pax.web org.ops4j.pax.web.ssl.keystore.password",
                "service:list",
                "bundle:services -p 1",
                "scr:list",
                "log:display",
                "log:set DEBUG",
                "event:display",
                "dev:dump-create");
        for (String command : commands) {
            CommandResult result = asViewer(command);

            assertTrue(
                    result.status() == 1 && result.text().matches("(?s).*(Insufficient credentials|not found).*"),
                    command + ": " + result);
        }
        assertTrue(karaf.run("config:list").contains(SECRET));
    }

    @Test
    void aViewerSeesTheStateButNoSystemProperty() throws Exception {
        CommandResult result = asViewer(
                "kv:keyspaces | grep default; bundle:list; feature:list -i; kv:status --help; set; echo ${database.login}");

        assertEquals(0, result.status(), result.text());
        for (String expected : List.of("annulus-core", "SYNTAX", "SCOPE")) {
            assertTrue(result.text().contains(expected), result.text());
        }
        assertFalse(result.text().contains(SECRET), result.text());
        assertTrue(karaf.run("echo ${database.login}").contains(SECRET));
    }

    @Test
    void aViewerHasOnlyTheirOwnHistory() throws Exception {
        assertTrue(typed("", "kv:put typed " + SECRET, "written as").contains(SECRET));

        String screen = typed("-u viewer -p looking", "\u0010\u0010echo mine\rhistory; set; kv:keyspaces", "causal");

        assertTrue(screen.contains(" 0  echo mine"), screen);
        assertFalse(screen.contains(SECRET) || screen.contains("Error"), screen);
    }

    @Test
    void aDumpHasTheLogButNoValueOrPassword() throws Exception {
        for (String command : List.of("dev:dump-create", "dump-create", "dev:dump-create --no-heap-dump")) {
            Path dump = work.resolve("dump-" + command.length());
            assertTrue(karaf.run(command + " -d " + dump).contains("Created dump"));

            assertTrue(Files.exists(dump.resolve("log/karaf.log")) && Files.exists(dump.resolve("annulus/status.txt")));
            assertTrue(Files.readString(dump.resolve("environment.txt")).contains("-Xmx768m"));
            try (Stream<Path> files = Files.walk(dump)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertFalse(Files.readString(file, ISO_8859_1).contains(SECRET), file.toString());
                }
            }
        }
    }

    @Test
    void aDumpIsAnArchiveOnlyForItsOwner() throws Exception {
        Path archive = work.resolve("dump.zip");

        karaf.run("dev:dump-node " + archive);

        try (ZipFile zip = new ZipFile(archive.toFile())) {
            assertTrue(zip.stream().anyMatch(entry -> entry.getName().equals("annulus/status.txt")));
        }
        assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(archive));
    }

    @Test
    void aHeapIsDumpedOnlyOnRequest() throws Exception {
        node.signal("HUP");

        karaf.run("dev:dump-create --heap-dump -d " + work.resolve("heap"));

        assertTrue(Files.size(work.resolve("heap/heapdump.hprof")) > 0);
        assertEquals(List.of(), List.of(karaf.home().toFile().list((folder, name) -> name.startsWith("dump-"))));
    }

    @Test
    void severalArgumentsAreWordsInAnyLocale() throws Exception {
        String value = "{\"a\":1};kv:delete card $5 'C:\\temp\\' %x | // \t\n\n Z\u00fcrich\u3000\ud83d\ude00 \n";
        Files.writeString(karaf.home().resolve("value"), value + ".");
        String read = "v=$(cat value); v=${v%.}; ";
        String client = "bin/client kv:put -k default ";
        Map<String, String> puts = Map.of(
                "a", "sh bin/annulus-console kv:put a \"$v\"",
                "b", client + "b \"$v\"",
                "c", "export v; script -qec '" + client + "c \"$v\" >written' /dev/null");
        for (Map.Entry<String, String> put : puts.entrySet()) {
            CommandResult result = shell(read + put.getValue());

            assertEquals(0, result.status(), result.text());
            assertEquals(
                    hex(value), karaf.run("kv:get --hex " + hex(put.getKey())).strip(), put.getValue());
        }
        assertEquals(value + "\n", shell("bin/client kv:get a").text());
        assertEquals(SECRET, karaf.run("kv:get card").strip());
    }

    @Test
    void bytesThatAreNoTextAreRefused() throws Exception {
        CommandResult result = shell("printf 'kv:put latin Z\\374rich' | bin/client -b");

        assertTrue(result.status() == 1 && result.text().contains("U+FFFD"), result.text());
        assertEquals(2, karaf.attempt("kv:get latin").status());
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }

    private static CommandResult asViewer(String command) throws IOException, InterruptedException {
        return karaf.attempt(command, "-u", "viewer", "-p", "looking");
    }

    /** The screen of an interactive session, in which the keys lead to the expected text. */
    private static String typed(String options, String keys, String expected) throws Exception {
        ProcessBuilder client = process("script", "-qec", "stty cols 200 rows 50; bin/client " + options, "/dev/null");
        try (ChildProcess session = ChildProcess.start(client, work.resolve("screen" + options.length()))) {
            session.awaitOutput("@root");
            session.request(keys);
            session.request("logout");
            session.awaitExit(Duration.ofMinutes(1));
            assertTrue(session.output().contains(expected), session.output());
            return session.output().replaceAll("\u001b\\[[0-9;]*m", "");
        }
    }

    private static CommandResult shell(String script) throws IOException, InterruptedException {
        return CommandResult.of(process("sh", "-c", script), work.resolve("output"), LIMIT);
    }

    private static ProcessBuilder process(String... command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(karaf.home().toFile());
        builder.environment()
                .putAll(Map.of(
                        "LC_ALL", "POSIX",
                        "TERM", "xterm",
                        "JAVA_HOME", System.getProperty("java.home"),
                        "JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Duser.home=."));
        return builder;
    }
}
