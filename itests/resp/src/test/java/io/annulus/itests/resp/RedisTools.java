package io.annulus.itests.resp;

import io.annulus.rig.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The programs that the profile {@code valkey} has installed. */
final class RedisTools {

    private RedisTools() {}

    static String path(String name) {
        return Path.of(
                        Objects.requireNonNull(System.getProperty("annulus.tools"), "Run this test with -Pvalkey."),
                        name.split("-")[0],
                        "bin",
                        name)
                .toString();
    }

    static String run(String name, int port, String arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(path(name), "-h", "127.0.0.1", "-p", Integer.toString(port)));
        command.addAll(List.of(arguments.split(" ")));
        return ChildProcess.run(command, Path.of("target", name + ".log").toAbsolutePath(), Duration.ofMinutes(5))
                .strip();
    }
}
