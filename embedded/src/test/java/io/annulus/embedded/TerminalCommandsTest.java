package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against embedded nodes, through their sockets. */
@Tag("slow")
@Timeout(120)
class TerminalCommandsTest {

    private record Result(int exitCode, String output, String error) {}

    private static final Pattern NAMED = Pattern.compile("kv:[a-z]+(-[a-z]+)*");
    private static final Pattern DECLARED = Pattern.compile("scope = \"kv\",\\s*name = \"([a-z-]+)");

    /** The code of the commands that need Karaf. Only it may advise them. */
    private static final Pattern ONLY_IN_KARAF =
            Pattern.compile("/demo/|/shell/setting/|/(SetCommand|SettingsComponent|EventsCommand)\\.java");

    /** Each line succeeds, or has the text of its refusal on a ring of one after {@code !}. */
    private static final String SCRIPT = """
            put city Lisbon
            get city
            endpoints city
            explain city
            count
            keys
            outcome city nonsense ! nonsense
            export DIR/all.jsonl
            export-verify DIR/all.jsonl
            import --existing overwrite DIR/all.jsonl
            delete city
            watch -k missing city ! missing
            keyspace-create locks mode=linearizable
            leases -k locks
            keyspace-set locks feed=true
            keyspace-alter --copies 1 locks
            plan --discard
            commit ! plan
            truncate -k locks --confirm locks
            truncate -k locks --confirm locks --accept-absent n4,n5
            keyspace-drop --confirm locks locks
            join ! lone
            decommission ! own
            remove other ! other
            replace other lone ! other
            weight other 2 ! other
            recover ! needs no recovery
            job 99 ! 99
            jobs
            upgrade
            flush
            snapshot create monday
            restore monday
            restore --cancel
            backup status
            verify
            scrub
            repair --status
            repair --accept-loss
            region pause west ! west
            regions
            cluster-key --new
            maintenance
            drain
            drain --undo
            hot-keys --seconds 1
            top --once
            clients
            hints
            info
            keyspace-stats
            keyspaces
            latency
            latency --slowest
            members
            net
            ring
            stages
            status
            storage
            tombstones
            """;

    @TempDir
    static Path directory;

    private static Path jar;
    private static AnnulusNode node;

    @BeforeAll
    static void start() throws IOException {
        Path data = directory.resolve("a path too long for a socket ".repeat(4).strip());
        Path key = directory.resolve("cluster.key");
        AnnulusConfig.createClusterKey(key);
        node = LoneNode.serving(LoneNode.config(data).withClusterKey(key));
        jar = data.resolve("kv.jar");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void textThatALocaleHasDamagedIsRefused() {
        String damaged = new String("Z\u00fcrich".getBytes(UTF_8), StandardCharsets.US_ASCII);

        assertRefused("'value' contains U+FFFD", run("kv:put", "damaged", damaged));
        assertRefused("'key' contains U+FFFD", run("kv:delete", damaged));
        assertRefused("contains U+FFFD", run("kv:export", damaged));
        assertEquals(2, run("kv:get", "damaged").exitCode());
    }

    @Test
    void everyCommandThatIsDeclaredOrAdvisedRuns() throws IOException {
        Set<String> untested = commandsInSources();
        assertTrue(untested.remove("kv:doctor"), "It has a test of its own.");
        List<String> wrong = new ArrayList<>();
        for (String line : SCRIPT.lines().toList()) {
            String[] call = ("kv:" + line.strip()).split(" ! ");
            String[] words = Stream.of(call[0].split(" "))
                    .map(word -> word.replace("DIR", directory.toString()))
                    .toArray(String[]::new);
            Result result = run(words);
            if (call.length == 1
                    ? result.exitCode() != 0
                    : result.exitCode() != 1 || !result.error().contains(call[1])) {
                wrong.add(line + ": " + result);
            }
            assertTrue(run(words[0], "--help").output().contains("SYNTAX"), line);
            untested.remove(words[0]);
        }
        assertEquals(List.of(), wrong);
        assertEquals(Set.of(), untested);
    }

    @Test
    void theDoctorSeesTheSettingsOfTheApplication() throws IOException {
        Files.createFile(jar.resolveSibling("notes.txt"));

        Result result = run("kv:doctor");

        assertTrue(
                result.output().contains(jar.getParent() + " has entries that Annulus did not create: notes.txt\n"),
                result::toString);
        assertFalse(result.output().contains("Karaf") || result.output().contains(".cfg"), result::toString);
    }

    @Test
    void theDoctorWarnsOfABackupScheduleThatKeepsOnlyMinutes(@TempDir Path data) throws IOException {
        AnnulusNode hasty = LoneNode.serving(LoneNode.config(data).with("annulus.backup/every", "24s"));
        try (hasty) {
            Result result = run(data.resolve("kv.jar"), 0, "kv:doctor");
            assertTrue(result.output().contains("every = '24s' with keep = 7"), result::toString);
        }
    }

    @Test
    void theJarRunsByItselfAndPassesOnTheExitCode() throws Exception {
        Process client = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--limit-modules=java.base",
                        "-jar",
                        jar.toString(),
                        "kv:drain",
                        "--check")
                .redirectErrorStream(true)
                .start();

        String output = new String(client.getInputStream().readAllBytes(), UTF_8);

        assertTrue(output.contains("Do not stop the node now: keys of keyspace default have no quorum"), output);
        assertEquals(2, client.waitFor());
    }

    @Test
    void controlCharactersAreEscapedOnlyOnATerminal() {
        assertEquals(0, run("put", "two words", "é\tx").exitCode());

        assertEquals(new Result(0, "é\tx\n", ""), run("get", "two words"));
        assertEquals(new Result(0, "é\\tx\n", ""), run(jar, 80, "get", "two words"));
    }

    @Test
    void aCommandLineMayBeOneArgument() {
        assertEquals(0, run(" kv:put  -w 1 \"a key\" 'a; \"value\"' ").exitCode());
        assertRefused("separate argument", run("kv:put 'a key' 'open"));
        assertRefused("separate argument", run("kv:put 'a key' b;kv:status"));

        assertEquals(new Result(0, "a; \"value\"\n", ""), run("kv:get", "a key"));
    }

    @Test
    void badInputIsRefused() {
        assertRefused("Command not found: kv:stats", run("kv:stats"));
        assertRefused("--loud", run("kv:status", "--loud"));
        assertRefused("key", run("kv:get"));
        assertRefused("needs Karaf", run("kv:set"));
        assertRefused("longer than", run("kv:put", "key", "x".repeat(CommandConnection.MAX_REQUEST_BYTES)));
        assertTrue(run().output().contains("kv:status"));
    }

    @Test
    void aSecondNodeHasItsOwnPrivateSocketAndLimitAndLeavesNothing(@TempDir Path data) throws IOException {
        Path other = Files.writeString(data.resolve("kv.jar"), "left by a crash");
        List<SocketChannel> idle = new ArrayList<>();
        Path socket;
        try (AnnulusNode second = LoneNode.serving(LoneNode.config(data).withName("second"))) {
            socket = CommandClient.socketOf(other);
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket.getParent())));
            assertTrue(run(other, 0, "kv:members")
                    .output()
                    .contains(second.annulus().status().self().node().name()));
            while (idle.size() < 2 * CommandServer.MAX_COMMANDS) {
                idle.add(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
            }
            assertRefused("already running", run(other, 0, "kv:status"));
            assertEquals(0, run("kv:status").exitCode());
        } finally {
            for (SocketChannel channel : idle) {
                channel.close();
            }
        }
        assertFalse(Files.exists(other) || Files.exists(socket.getParent()));
        assertRefused("Cannot reach the node", run(other, 0, "kv:status"));
    }

    @Test
    void aStartRemovesTheSocketOfACrashEvenWithALongTemporaryPath() throws IOException {
        try (CommandSocket crashed = CommandSocket.open(jar.getParent(), jar.toString());
                CommandSocket next = CommandSocket.open(jar.getParent(), jar.toString())) {
            assertFalse(Files.exists(crashed.path().getParent()));
            assertTrue(Files.exists(next.path()));
        }
    }

    @Test
    void aCommandEndsWhenItsClientLeaves() throws InterruptedException {
        PrintStream closed = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        closed.close();

        assertEquals(1, CommandClient.run(jar, List.of("kv:top"), 80, closed, closed));

        for (Thread thread : LoneNode.threads()) {
            if (thread.getName().equals("kv-command")) {
                thread.join(60_000);
                assertFalse(thread.isAlive());
            }
        }
    }

    private static Set<String> commandsInSources() throws IOException {
        Set<String> commands = new TreeSet<>();
        for (String parent : List.of("..", "../bundles", "../internal")) {
            try (Stream<Path> modules = Files.list(Path.of(parent))) {
                for (Path sources : modules.map(module -> module.resolve("src/main/java"))
                        .filter(Files::exists)
                        .toList()) {
                    addCommands(sources, commands);
                }
            }
        }
        return commands;
    }

    private static void addCommands(Path sources, Set<String> commands) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each -> !ONLY_IN_KARAF.matcher(each.toString()).find())
                    .toList()) {
                String code = Files.readString(file);
                DECLARED.matcher(code).results().forEach(name -> commands.add("kv:" + name.group(1)));
                code.lines()
                        .filter(line -> line.contains("kv:") && !line.matches("\\s*[/*].*"))
                        .flatMap(line -> NAMED.matcher(line).results())
                        .map(MatchResult::group)
                        .forEach(commands::add);
            }
        }
    }

    private static void assertRefused(String text, Result result) {
        assertTrue(result.exitCode() == 1 && result.error().contains(text), result::toString);
    }

    private static Result run(String... words) {
        return run(jar, 0, words);
    }

    private static Result run(Path client, int columns, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = CommandClient.run(
                client, List.of(words), columns, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
}
