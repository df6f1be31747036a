package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** A stock Karaf as an operator has it: unpacked, with a user, started by its own script. It knows no Maven repository at all. */
final class KarafProcess {

    private static final Path REPOSITORY = Path.of(System.getProperty("org.ops4j.pax.url.mvn.localRepository"));
    private static final long STOP_SECONDS = 60;

    private final Path folder;
    private final Process process;

    /** @param port of its console; the next ones are for what else it needs */
    KarafProcess(Path parent, int port) throws IOException, InterruptedException {
        String version = System.getProperty("karaf.version");
        Path archive = REPOSITORY.resolve(
                Path.of("org", "apache", "karaf", "apache-karaf", version, "apache-karaf-" + version + ".tar.gz"));
        Files.createDirectories(parent);
        Process tar = new ProcessBuilder("tar", "xzf", archive.toString(), "-C", parent.toString())
                .inheritIO()
                .start();
        assertEquals(0, tar.waitFor());
        folder = parent.resolve("apache-karaf-" + version);
        configure("org.apache.karaf.shell.cfg", Map.of("sshPort", Integer.toString(port), "sshHost", "127.0.0.1"));
        configure(
                "org.apache.karaf.management.cfg",
                Map.of("rmiRegistryPort", Integer.toString(port + 1), "rmiServerPort", Integer.toString(port + 2)));
        configure(
                "org.ops4j.pax.url.mvn.cfg",
                Map.of(
                        "org.ops4j.pax.url.mvn.repositories",
                        "",
                        "org.ops4j.pax.url.mvn.localRepository",
                        parent.resolve("empty").toString()));
        Files.writeString(folder.resolve("etc/annulus.node.cfg"), "port = " + (port + 3) + "\n");
        Files.writeString(
                folder.resolve("etc/users.properties"),
                "karaf = karaf,_g_:admingroup\n_g_\\:admingroup = group,admin,manager,viewer,systembundles,ssh\n",
                StandardOpenOption.APPEND);
        process = script("karaf", "server")
                .redirectErrorStream(true)
                .redirectOutput(parent.resolve("output").toFile())
                .start();
    }

    private void configure(String file, Map<String, String> changes) throws IOException {
        Path path = folder.resolve("etc").resolve(file);
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(path)) {
            properties.load(reader);
        }
        properties.putAll(changes);
        try (Writer writer = Files.newBufferedWriter(path)) {
            properties.store(writer, null);
        }
    }

    private ProcessBuilder script(String name, String argument) {
        ProcessBuilder builder =
                new ProcessBuilder(folder.resolve("bin").resolve(name).toString(), argument);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Its process is then that of Karaf itself.
        builder.environment().put("KARAF_EXEC", "exec");
        builder.environment().put("JAVA_MAX_MEM", "384m");
        builder.environment().put("EXTRA_JAVA_OPTS", ShortRun.FLAGS);
        builder.environment().put("TERM", "dumb");
        return builder;
    }

    Path folder() {
        return folder;
    }

    /** Copies a file to where Karaf looks for what to install. */
    void deploy(Path file) throws IOException {
        // Karaf looks at each file there at once, and a half one it could not read.
        Path part = folder.resolve(file.getFileName());
        Files.copy(file, part);
        Files.move(part, folder.resolve("deploy").resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** What the console prints for a command, errors among it. */
    String run(String command) throws IOException, InterruptedException {
        Process client = script("client", "-b").redirectErrorStream(true).start();
        try (Writer writer = client.outputWriter(StandardCharsets.UTF_8)) {
            writer.write(command + "\n");
        }
        String printed = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        client.waitFor();
        return printed.replaceAll("\u001b\\[[0-9;]*m", "");
    }

    /** Runs a command again and again until it prints the text, as it does once everything is installed. */
    String await(String command, String text, long seconds) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        String printed = run(command);
        while (!printed.contains(text) && System.nanoTime() < deadline) {
            assertTrue(process.isAlive(), "Karaf has ended");
            Thread.sleep(500);
            printed = run(command);
        }
        assertTrue(printed.contains(text), printed);
        return printed;
    }

    void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }
}
