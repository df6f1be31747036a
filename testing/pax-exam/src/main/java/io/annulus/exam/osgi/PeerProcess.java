package io.annulus.exam.osgi;

import io.annulus.exam.Peer;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The process of a peer. It has the installation, Java and JVM options of the test's Karaf, and {@link PeerComponent} answers in it. */
final class PeerProcess implements Peer {

    private static final String IS_PEER = "annulus.exam.peer";
    private static final HexFormat HEX = HexFormat.of();

    /** Longer than the peer's own waits, so that it can report their cause. */
    private static final Duration ANSWER_LIMIT = LocalNode.LIMIT.plusMinutes(1);

    private final Path home = Path.of(System.getProperty("karaf.home"));
    private final Path base;
    private final Mailbox requests;
    private final Mailbox answers;

    /** Written under the lock. A kill reads it without, so that it can end a call that waits. */
    private volatile Process process;

    private boolean serving;

    PeerProcess(Path base) {
        this.base = base;
        this.requests = Mailbox.requests(base);
        this.answers = Mailbox.answers(base);
    }

    static boolean isThisProcess() {
        return Boolean.getBoolean(IS_PEER);
    }

    synchronized void start() {
        answers.take();
        requests.put("serve\n");
        serving = false;
        try {
            process = new ProcessBuilder(command(Files.createDirectories(base.resolve("tmp"))))
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start " + name() + ".", e);
        }
    }

    /** Of two equal options, the later one applies. */
    private List<String> command(Path temporary) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx512m"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.matches("-(agentlib:|Xrun)jdwp.*"))
                .forEach(command::add);
        command.addAll(List.of(
                "-D" + IS_PEER + "=true",
                "-Djava.io.tmpdir=" + temporary,
                "-Dkaraf.base=" + base,
                "-Dkaraf.etc=" + base.resolve("etc"),
                "-Dkaraf.data=" + base.resolve("data"),
                "-Dkaraf.log=" + base.resolve("data/log"),
                "-Dkaraf.instances=" + base.resolve("instances"),
                "-classpath",
                System.getProperty("java.class.path"),
                "org.apache.karaf.main.Main"));
        return command;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Whether the process runs, but has not yet said that it serves. */
    synchronized boolean isStarting() {
        return !serving && isAlive() && answers.isEmpty();
    }

    @Override
    public String name() {
        return base.getFileName().toString();
    }

    @Override
    public List<byte[]> get(String keyspace, byte[] key) {
        return ask("get", keyspace, HEX.formatHex(key))
                .lines()
                .map(HEX::parseHex)
                .toList();
    }

    @Override
    public void put(String keyspace, byte[] key, byte[] value) {
        ask("put", keyspace, HEX.formatHex(key), HEX.formatHex(value));
    }

    @Override
    public String run(String command) {
        return ask("run", command);
    }

    @Override
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void restart() {
        kill();
        start();
    }

    private synchronized String ask(String... request) {
        if (!serving) {
            // The answer comes once. If it is an error, later calls report their own.
            serving = true;
            answer();
        }
        requests.put(String.join("\n", request));
        return answer();
    }

    private String answer() {
        Optional<String> answer =
                Await.within(ANSWER_LIMIT, () -> isAlive() ? answers.take() : Optional.of("error\nIt is not running."));
        if (answer.isEmpty()) {
            // A late answer would be taken for that of the next call.
            kill();
            throw new IllegalStateException(
                    name() + " did not answer within " + ANSWER_LIMIT.toSeconds() + " s, and was killed. See " + log());
        }
        String[] parts = answer.get().split("\n", 2);
        if (!parts[0].equals("ok")) {
            throw new IllegalStateException("The call to " + name() + " failed: " + parts[1] + " See " + log());
        }
        return parts[1];
    }

    private File log() {
        return new File(home + "-" + name() + ".log");
    }
}
