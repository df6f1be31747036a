package io.annulus.itests.resp;

import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.benchmarks.harness.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members of a cluster, each in a JVM of its own. Their logs and data stay in the build directory. */
final class Processes implements AutoCloseable {
    private final Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "nodes");
    private final List<Integer> bound = new ArrayList<>();
    private final List<Integer> advertised = new ArrayList<>();
    private final Map<Integer, ChildProcess> running = new HashMap<>();
    private final List<String> options;
    private int starts;

    /** Gives the port under which the other members reach a member's port. */
    interface Route {
        int to(int port) throws IOException;
    }

    Processes(int count, Route route, String... options) throws IOException {
        this.options = List.of(options);
        while (bound.size() < count) {
            int port = Nodes.freePort();
            bound.add(port);
            advertised.add(route.to(port));
        }
    }

    /** The Redis port has the number of the UDP port. */
    int port(int member) {
        return bound.get(member);
    }

    int advertised(int member) {
        return advertised.get(member);
    }

    long pid(int member) {
        return running.get(member).pid();
    }

    List<String> arguments(int member) {
        String seeds = advertised.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return Stream.of(directory.resolve("node" + member), advertised(member), port(member), seeds, port(member))
                .map(String::valueOf)
                .toList();
    }

    void start(int member) throws IOException {
        running.put(
                member,
                ChildProcess.start(
                        JavaCommand.of(
                                directory,
                                options,
                                System.getProperty("java.class.path"),
                                Nodes.class.getName(),
                                arguments(member)),
                        directory.resolve("node" + member + "-" + ++starts + ".log")));
    }

    void awaitServing() throws IOException, InterruptedException {
        for (ChildProcess process : running.values()) {
            process.awaitReady(() -> process.output().contains("serving on"));
        }
    }

    void kill(int member) {
        running.remove(member).kill();
    }

    @Override
    public void close() {
        running.values().forEach(ChildProcess::kill);
    }
}
