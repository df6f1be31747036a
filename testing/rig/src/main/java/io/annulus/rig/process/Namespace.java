package io.annulus.rig.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Linux namespaces, held open by a process that ends with this JVM. One thread. */
record Namespace(ChildProcess holder, Path directory) {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** @param unshare the command that creates the namespaces */
    static Namespace open(List<String> unshare, Path directory) throws IOException, InterruptedException {
        ChildProcess holder = ChildProcess.start(
                concat(unshare, "sh", "-c", "echo holding; exec cat"),
                Files.createTempFile(directory, "namespace", ".log"));
        holder.awaitOutput("holding");
        return new Namespace(holder, directory);
    }

    /** One with the same user and mounts, and an empty network. */
    Namespace withNewNetwork() throws IOException, InterruptedException {
        return open(concat(enter("--net"), "unshare", "--net"), directory);
    }

    /** The prefix of a command that runs with these mounts, and in the further namespaces that the options of nsenter name. */
    List<String> enter(String... options) {
        List<String> nsenter =
                List.of("nsenter", "--target=" + holder.pid(), "--user", "--preserve-credentials", "--mount");
        return concat(concat(nsenter, options), "env", "--chdir=" + directory);
    }

    /** Runs a shell script inside, with arguments as {@code $1} and so on. */
    void run(String script, Object... arguments) throws IOException, InterruptedException {
        ProcessBuilder command =
                new ProcessBuilder(concat(enter("--net"), "sh", "-ec", "PATH=$PATH:/usr/sbin:/sbin; " + script, "sh"));
        Stream.of(arguments).map(String::valueOf).forEach(command.command()::add);
        CommandResult result = CommandResult.of(command, directory.resolve("namespace.log"), LIMIT);
        if (result.status() != 0) {
            throw new IOException("'" + script + "' failed with " + List.of(arguments) + ": "
                    + result.text().strip());
        }
    }

    private static List<String> concat(List<String> first, String... more) {
        List<String> all = new ArrayList<>(first);
        all.addAll(List.of(more));
        return all;
    }
}
