package io.annulus.exam.osgi;

import io.annulus.exam.Peer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The process of a peer, asked by lines to its standard input; see {@code PeerMain}. It ends when that closes, and so with Karaf
 * whatever becomes of that.
 */
final class PeerProcess implements Peer {

    private static final HexFormat HEX = HexFormat.of();

    private final String name;
    private final String endpoint;
    private final Path state;
    private Process process;
    private BufferedReader answers;
    private boolean ready;

    PeerProcess(String name, String endpoint, Path state) {
        this.name = name;
        this.endpoint = endpoint;
        this.state = state;
    }

    synchronized void start() {
        // A peer is killed in the end, and leaves what it has there.
        Path temporary = state.resolve(name + "-tmp");
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporary,
                "-Xmx160m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("annulus.exam.classpath"),
                "io.annulus.exam.peer.PeerMain",
                name,
                endpoint,
                System.getProperty("annulus.exam.seeds"),
                state.resolve(name).toString(),
                System.getProperty("annulus.exam.keyspaces"));
        try {
            Files.createDirectories(temporary);
            process = command.redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start " + name + ".", e);
        }
        answers = process.inputReader(StandardCharsets.UTF_8);
        ready = false;
    }

    /** Whether the process runs, but has not yet said that it serves. Does not block. */
    synchronized boolean isStarting() {
        try {
            return !ready && process.isAlive() && !answers.ready();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read from " + name + ". See " + log(), e);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<byte[]> get(String keyspace, byte[] key) {
        String values = ask("get " + keyspace + " " + HEX.formatHex(key));
        return values.isEmpty()
                ? List.of()
                : Arrays.stream(values.split(",", -1)).map(HEX::parseHex).toList();
    }

    @Override
    public void put(String keyspace, byte[] key, byte[] value) {
        ask("put " + keyspace + " " + HEX.formatHex(key) + " " + HEX.formatHex(value));
    }

    @Override
    public synchronized void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void restart() {
        kill();
        start();
    }

    /** The rest of an answer that begins with "ok". */
    private synchronized String ask(String line) {
        try {
            if (!ready) {
                answer();
                ready = true;
            }
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            return answer();
        } catch (IOException e) {
            throw new IllegalStateException(name + " is not running. See " + log(), e);
        }
    }

    private String answer() throws IOException {
        String answer = answers.readLine();
        if (answer == null || !answer.startsWith("ok ")) {
            throw new IllegalStateException(name + " replied '" + answer + "'. See " + log());
        }
        return answer.substring("ok ".length());
    }

    private Path log() {
        return state.resolve(name + ".log");
    }
}
