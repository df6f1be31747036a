package io.annulus.itests.frameworks;

import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.benchmarks.harness.JavaCommand;
import io.annulus.benchmarks.harness.Partitions;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Three JVMs that run {@link Member}, with their traffic through a relay. Their logs and data stay in the build directory. */
final class Members implements AutoCloseable {
    static final List<String> JVM = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx384m");

    enum Failure {
        KILL,
        PAUSE,
        PARTITION,
        CLEAN_STOP
    }

    private final Path directory = newDirectory("members");
    private final Journal journal = new Journal(directory);
    private final Partitions partitions = new Partitions();
    private final List<Integer> bound = List.of(freePort(), freePort(), freePort());
    private final List<String> advertised = new ArrayList<>();
    private final Map<Integer, ChildProcess> running = new HashMap<>();
    private final String work;
    private int starts;

    Members(String work) throws IOException {
        this.work = work;
        for (int port : bound) {
            advertised.add("127.0.0.1:" + partitions.portFor(port));
        }
    }

    static Path newDirectory(String prefix) throws IOException {
        return Files.createTempDirectory(Path.of("target").toAbsolutePath(), prefix);
    }

    static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    static String seeds(List<Integer> ports) {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    Journal journal() {
        return journal;
    }

    void startAll() throws Exception {
        for (int member = 0; member < 3; member++) {
            start(member);
        }
        awaitWhole();
    }

    void inflict(Failure failure, int member) throws Exception {
        switch (failure) {
            case KILL -> running.get(member).kill();
            case PAUSE -> signal("STOP", member);
            case PARTITION -> partitions.isolate(running.get(member).pid());
            case CLEAN_STOP -> signal("TERM", member);
        }
    }

    void recover(Failure failure, int member) throws Exception {
        switch (failure) {
            case PAUSE -> signal("CONT", member);
            case PARTITION -> partitions.heal();
            case KILL, CLEAN_STOP -> {
                running.get(member).awaitExit(Duration.ofMinutes(1));
                start(member);
            }
        }
        awaitWhole();
    }

    private void awaitWhole() throws Exception {
        long now = System.currentTimeMillis();
        Await.until(
                "all members are up in " + directory,
                () -> journal.read("whole").stream()
                                .filter(line -> line.value() > now)
                                .map(Journal.Line::member)
                                .distinct()
                                .count()
                        == 3);
    }

    private void signal(String name, int member) throws Exception {
        ChildProcess.run(
                List.of("kill", "-" + name, "" + running.get(member).pid()),
                directory.resolve("kill.log"),
                Duration.ofMinutes(1));
    }

    private void start(int member) throws IOException {
        List<String> arguments = List.of(
                work,
                "" + member,
                "node.data.directory=node" + member,
                "node.seeds=" + String.join(",", advertised),
                "node.port=" + advertised.get(member).split(":")[1],
                "transport.bind.address=127.0.0.1:" + bound.get(member));
        running.put(
                member,
                ChildProcess.start(
                        JavaCommand.of(
                                directory,
                                JVM,
                                System.getProperty("java.class.path"),
                                Member.class.getName(),
                                arguments),
                        directory.resolve("node" + member + "-" + ++starts + ".log")));
    }

    @Override
    public void close() {
        running.values().forEach(ChildProcess::kill);
        partitions.close();
    }
}
