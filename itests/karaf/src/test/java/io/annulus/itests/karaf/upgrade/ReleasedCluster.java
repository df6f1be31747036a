package io.annulus.itests.karaf.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The release, built from git, and three Karaf nodes that its own script {@code annulus} runs. */
final class ReleasedCluster {

    /** The release is built under this number: Karaf upgrades only to a greater one, and this checkout may have the same. */
    private static final String NUMBER = "0.0.1";

    private static final Pattern PROJECT_VERSION = Pattern.compile("<version>([^<]+)</version>");
    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final String REPOSITORY = System.getProperty("org.ops4j.pax.url.mvn.localRepository");
    private static final long COMMAND_MINUTES = 20;
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "ANNULUS_SSH_PORT", "8191",
            "ANNULUS_UDP_PORT", "7891",
            "ANNULUS_COMMAND_SECONDS", "240",
            "JAVA_HOME", System.getProperty("java.home"));

    private final Path folder;

    /** How a process ended. */
    record Result(int status, String text) {}

    /** @param folder empty */
    ReleasedCluster(Path folder) {
        this.folder = folder;
    }

    /** Changes nothing but the version number, and installs nothing into the local repository. */
    void build(String commit) throws IOException, InterruptedException {
        succeed(
                "git",
                "-C",
                ROOT.toString(),
                "archive",
                "-o",
                folder.resolve("release.tar").toString(),
                commit);
        succeed("tar", "xf", "release.tar");
        Matcher version = PROJECT_VERSION.matcher(Files.readString(folder.resolve("pom.xml")));
        assertTrue(version.find(), "the release has no version");
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path pom : files.filter(file -> file.endsWith("pom.xml")).toList()) {
                Files.writeString(
                        pom, Files.readString(pom).replace(version.group(), "<version>" + NUMBER + "</version>"));
            }
        }
        succeed(
                "mvn",
                "-B",
                "-q",
                "-DskipTests",
                "-Dmaven.javadoc.skip",
                "-Dcheckstyle.skip",
                "-Dspotless.check.skip",
                "-Dmaven.install.skip",
                "-Dmaven.repo.local=" + REPOSITORY,
                "-pl",
                "karaf-assembly",
                "-am",
                "package");
    }

    /** Runs the script of the release. */
    String annulus(String... arguments) throws IOException, InterruptedException {
        return succeed(
                Stream.concat(Stream.of("./annulus"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Runs a console command as an administrator; it must succeed. */
    String exec(int node, String command) throws IOException, InterruptedException {
        return annulus("exec", Integer.toString(node), command);
    }

    /** Runs a console command as an administrator; it may fail. */
    Result attempt(int node, String command) throws IOException, InterruptedException {
        return run("", "./annulus", "exec", Integer.toString(node), command);
    }

    /** Runs a console command as a new user who has only the roles viewer and ssh. */
    Result asViewer(int node, String command) throws IOException, InterruptedException {
        Path users = karaf(node).resolve("etc/users.properties");
        if (!Files.readString(users).contains("watcher")) {
            Files.writeString(users, "\nwatcher = watcher,viewer,ssh\n", StandardOpenOption.APPEND);
        }
        return run(command, karaf(node).resolve("bin/client").toString(), "-u", "watcher", "-p", "watcher", "-b");
    }

    Path karaf(int node) {
        return folder.resolve(".annulus/node" + node + "/karaf");
    }

    /** Lets a node take bundles from the local repository of this build, and from nowhere else. */
    void useLocalRepository(int node) throws IOException {
        Files.writeString(
                karaf(node).resolve("etc/org.ops4j.pax.url.mvn.cfg"),
                "\norg.ops4j.pax.url.mvn.repositories =\norg.ops4j.pax.url.mvn.localRepository = " + REPOSITORY + "\n",
                StandardOpenOption.APPEND);
    }

    /** From now on {@code ./annulus restart} unpacks the distribution of this checkout and keeps data and configuration. */
    void replaceDistribution(String version) throws IOException {
        String name = "karaf-assembly/target/annulus-karaf-assembly-";
        Files.delete(folder.resolve(name + NUMBER + ".tar.gz"));
        Files.copy(ROOT.resolve(name + version + ".tar.gz"), folder.resolve(name + version + ".tar.gz"));
    }

    /** Installs {@link LoadBundle} on a node. */
    void deployLoad(int node, Path ledgers) throws IOException {
        Path jar = Files.write(karaf(node).resolve("load.jar"), ConsumerJars.load(ledgers, node, 20));
        Files.move(jar, karaf(node).resolve("deploy/load.jar"), StandardCopyOption.ATOMIC_MOVE);
    }

    private String succeed(String... command) throws IOException, InterruptedException {
        Result result = run("", command);
        assertEquals(0, result.status(), String.join(" ", command) + "\n" + result.text());
        return result.text();
    }

    private Result run(String input, String... command) throws IOException, InterruptedException {
        Path output = folder.resolve("output.log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(ENVIRONMENT);
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        if (!process.waitFor(COMMAND_MINUTES, TimeUnit.MINUTES)) {
            process.destroyForcibly().waitFor();
        }
        Result result = new Result(process.exitValue(), new String(Files.readAllBytes(output), UTF_8));
        System.out.println("$ " + String.join(" ", command) + " " + input + "\n" + result.text());
        return result;
    }
}
