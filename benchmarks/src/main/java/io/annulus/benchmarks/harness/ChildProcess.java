package io.annulus.benchmarks.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process that this one started, with its output in a log file. Closing kills it. One thread. */
public final class ChildProcess implements AutoCloseable {

    private static final long POLL_MILLIS = 50;
    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    private final Process process;
    private final Path log;
    private int requests;

    /** A condition that is polled. */
    public interface Probe {
        boolean holds() throws IOException, InterruptedException;
    }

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

    /** Everything that the process has printed so far. */
    public String output() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    /** Waits up to five minutes for the probe to hold. Fails at once if the process exits. */
    public void awaitReady(Probe probe) throws IOException, InterruptedException {
        await(probe, START_LIMIT);
    }

    /** Sends one line to a process that calls {@link Program#serve}. */
    public void request(String line) throws IOException {
        if (!process.isAlive()) {
            throw failure("exited with status " + process.exitValue());
        }
        requests++;
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Waits for the reply to the last request. Fails at once if the process exits. */
    public Result awaitReply(Duration limit) throws IOException, InterruptedException {
        Matcher reply = Pattern.compile(Program.REPLY + requests + " (.*)\n").matcher("");
        AtomicLong seenBytes = new AtomicLong();
        await(
                () -> {
                    long bytes = Files.size(log);
                    return seenBytes.getAndSet(bytes) != bytes
                            && reply.reset(output()).find();
                },
                limit);
        return Result.parse(reply.group(1));
    }

    private void await(Probe probe, Duration limit) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!probe.holds()) {
            if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                throw failure("exited with status " + process.exitValue() + " before it was ready");
            }
            if (System.nanoTime() - deadline > 0) {
                throw failure("was not ready after " + limit.toSeconds() + " s");
            }
        }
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

    private IOException failure(String what) {
        return new IOException("Process " + process.pid() + " " + what + ". See " + log + ".");
    }
}
