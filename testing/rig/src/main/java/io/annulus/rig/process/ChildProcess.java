package io.annulus.rig.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process that this one started, with its output in a log file. Closing kills it. One thread. */
public final class ChildProcess implements AutoCloseable {

    private static final Duration STOP_LIMIT = Duration.ofMinutes(1);
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final int SCANNED_BYTES = 65_536;
    private static final int QUOTED_CHARACTERS = 4_000;

    private final Process process;
    private final Path log;
    private int requests;
    private long logBytesAtRequest;

    private ChildProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    public static ChildProcess start(List<String> command, Path log) throws IOException {
        return start(new ProcessBuilder(command), log);
    }

    /** Starts a process in the directory of its log, unless the builder names another one. Replaces an existing log. */
    public static ChildProcess start(ProcessBuilder builder, Path log) throws IOException {
        Files.createDirectories(log.getParent());
        if (builder.directory() == null) {
            builder.directory(log.getParent().toFile());
        }
        return new ChildProcess(
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
    }

    /** Runs a command to its end and returns its output. Fails as {@link #awaitSuccess} does. */
    public static String run(List<String> command, Path log, Duration limit) throws IOException, InterruptedException {
        try (ChildProcess child = start(command, log)) {
            child.awaitSuccess(limit);
            return child.output();
        }
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Everything that the process has printed so far. */
    public String output() throws IOException {
        return outputFrom(0);
    }

    private String outputFrom(long offset) throws IOException {
        try (InputStream input = Files.newInputStream(log)) {
            input.skipNBytes(offset);
            return new String(input.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Waits as {@link #awaitReady} does until the process has printed the text. */
    public void awaitOutput(String text) throws IOException, InterruptedException {
        awaitReady(() -> output().contains(text));
    }

    /** Waits up to five minutes for the probe to hold. Fails at once if the process exits. */
    public void awaitReady(Await.Condition<IOException> probe) throws IOException, InterruptedException {
        await(probe, START_LIMIT);
    }

    /** Sends the words as one request, and waits up to five minutes for the reply. */
    public String ask(Object... words) throws IOException, InterruptedException {
        request(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
        return awaitReply(START_LIMIT);
    }

    /** Sends one line to a process that calls {@link ChildProgram#serve}. */
    public void request(String line) throws IOException {
        if (!process.isAlive()) {
            throw failure("exited with status " + process.exitValue());
        }
        requests++;
        logBytesAtRequest = Files.size(log);
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Waits for the reply to the last request. Fails at once if the process exits. */
    public String awaitReply(Duration limit) throws IOException, InterruptedException {
        Matcher reply =
                Pattern.compile(ChildProgram.REPLY + requests + " (.*)\n").matcher("");
        AtomicLong seenBytes = new AtomicLong();
        await(
                () -> {
                    long bytes = Files.size(log);
                    return seenBytes.getAndSet(bytes) != bytes
                            && reply.reset(outputFrom(logBytesAtRequest)).find();
                },
                limit);
        return reply.group(1);
    }

    private void await(Await.Condition<IOException> probe, Duration limit) throws IOException, InterruptedException {
        if (!Await.holdsWithin(limit, () -> holds(probe))) {
            throw failure("was not ready after " + limit.toSeconds() + " s");
        }
    }

    private boolean holds(Await.Condition<IOException> probe) throws IOException, InterruptedException {
        // Asked first, so that the probe sees the last output of a process that exits meanwhile.
        boolean wasAlive = process.isAlive();
        boolean holds = probe.holds();
        if (!holds && !wasAlive) {
            throw failure("exited with status " + process.exitValue() + " before it was ready");
        }
        return holds;
    }

    /** Waits for the process to exit and returns its status. */
    public int awaitExit(Duration limit) throws IOException, InterruptedException {
        if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            throw failure("did not finish within " + limit.toSeconds() + " s");
        }
        return process.exitValue();
    }

    /** Waits for the process to exit, and fails unless its status is 0. */
    public void awaitSuccess(Duration limit) throws IOException, InterruptedException {
        int status = awaitExit(limit);
        if (status != 0) {
            throw failure("exited with status " + status);
        }
    }

    /** Sends a signal, such as {@code STOP} to pause the process and {@code CONT} to resume it. Does not wait for its effect. */
    public void signal(String name) throws IOException, InterruptedException {
        run(List.of("kill", "-" + name, Long.toString(pid())), log.resolveSibling("kill.log"), STOP_LIMIT);
    }

    /** Sends SIGTERM, and fails unless the process exits within a minute. */
    public void stop() throws IOException, InterruptedException {
        // Process.destroy would also close the standard input, which halts a ChildProgram.
        process.toHandle().destroy();
        awaitExit(STOP_LIMIT);
    }

    /** Sends SIGKILL to the process and its descendants, and waits for the process to exit. */
    public void kill() {
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }

    @Override
    public void close() {
        kill();
    }

    /** Quotes the log, without stack frames, because a test's temporary directory is gone when its failure is read. */
    private IOException failure(String what) throws IOException {
        String end = outputFrom(Math.max(0, Files.size(log) - SCANNED_BYTES))
                .replaceAll("(?m)^\tat .*\n", "")
                .strip();
        return new IOException("Process " + process.pid() + " " + what + ". See " + log
                + (end.isEmpty()
                        ? "."
                        : ", which ends:\n" + end.substring(Math.max(0, end.length() - QUOTED_CHARACTERS))));
    }
}
