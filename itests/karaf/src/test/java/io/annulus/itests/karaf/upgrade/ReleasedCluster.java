package io.annulus.itests.karaf.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.CommandResult;
import io.annulus.rig.process.KarafProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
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
    CommandResult attempt(int node, String command) throws IOException, InterruptedException {
        return run("./annulus", "exec", Integer.toString(node), command);
    }

    /** Runs a console command as a new user who has only the roles viewer and ssh. */
    CommandResult asViewer(int node, String command) throws IOException, InterruptedException {
        return KarafProcess.in(karaf(node))
                .configure("users.properties", Map.of("watcher", "watcher,viewer,ssh"))
                .attempt(command, "-u", "watcher", "-p", "watcher");
    }

    Path karaf(int node) {
        return folder.resolve(".annulus/node" + node + "/karaf");
    }

    /** Lets a node take bundles from the local repository of this build, and from nowhere else. */
    void useLocalRepository(int node) throws IOException {
        KarafProcess.in(karaf(node)).repositories(Path.of(REPOSITORY));
    }

    /** From now on {@code ./annulus restart} unpacks the distribution of this checkout and keeps data and configuration. */
    void replaceDistribution(String version) throws IOException {
        String name = "karaf-assembly/target/annulus-karaf-assembly-";
        Files.delete(folder.resolve(name + NUMBER + ".tar.gz"));
        Files.copy(ROOT.resolve(name + version + ".tar.gz"), folder.resolve(name + version + ".tar.gz"));
    }

    /** Installs {@link LoadBundle} on a node. */
    void deployLoad(int node, Path ledgers) throws IOException {
        KarafProcess.in(karaf(node)).deploy("load.jar", ConsumerJars.load(ledgers, node, 20));
    }

    private String succeed(String... command) throws IOException, InterruptedException {
        CommandResult result = run(command);
        assertEquals(0, result.status(), String.join(" ", command) + "\n" + result.text());
        return result.text();
    }

    private CommandResult run(String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(ENVIRONMENT);
        CommandResult result =
                CommandResult.of(builder, folder.resolve("output.log"), Duration.ofMinutes(COMMAND_MINUTES));
        System.out.println("$ " + String.join(" ", command) + "\n" + result.text());
        return result;
    }
}
