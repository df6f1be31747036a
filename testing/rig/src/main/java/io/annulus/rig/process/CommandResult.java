package io.annulus.rig.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The exit status of a command, and its output without colours. */
public record CommandResult(int status, String text) {

    /** Runs a command to its end, whatever its status. */
    public static CommandResult of(ProcessBuilder command, Path log, Duration limit)
            throws IOException, InterruptedException {
        try (ChildProcess child = ChildProcess.start(command, log)) {
            return new CommandResult(child.awaitExit(limit), child.output().replaceAll("\u001b\\[[0-9;]*m", ""));
        }
    }
}
