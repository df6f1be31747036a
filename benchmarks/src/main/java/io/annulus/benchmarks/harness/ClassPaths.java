package io.annulus.benchmarks.harness;

import io.annulus.rig.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class paths of the child JVMs, from the jars that Maven left in a checkout. Any thread. */
public final class ClassPaths {

    /** The Maven module with the adapters and libraries of the other stores. */
    public static final String PEERS = "benchmarks/peers";

    /** The Maven module with the jars of the Cassandra server, which conflict with those of its driver. */
    public static final String CASSANDRA_SERVER = "benchmarks/peers/cassandra-server";

    private static final Duration BUILD_LIMIT = Duration.ofMinutes(20);

    private ClassPaths() {}

    /** The checkout that this code was built in. */
    public static Path ownCheckout() {
        return ownJar().getParent().getParent().getParent();
    }

    /** The benchmarks of this checkout with the embedded node of a built checkout, which may be another one. */
    public static String annulus(Path checkout) throws IOException {
        List<Path> jars = jars(checkout.resolve("benchmarks/target/lib"));
        if (jars.stream().noneMatch(jar -> isNamed(jar, "annulus-embedded"))) {
            throw new IllegalArgumentException(
                    "Found no built checkout of Annulus in " + checkout + ". Run 'mvn -DskipTests package' there.");
        }
        // Some releases replace classes of their libraries, so the jars of Annulus come first.
        Comparator<Path> annulusFirst = Comparator.comparing((Path jar) -> !isNamed(jar, "annulus-embedded"))
                .thenComparing(jar -> !isNamed(jar, "annulus-"));
        return join(tools(), jars.stream().sorted(annulusFirst).toList(), ownLibraries());
    }

    /** The benchmarks of this checkout with the other stores. Needs {@link #PEERS} to be built. */
    public static String peers() throws IOException {
        Path target = ownCheckout().resolve(PEERS).resolve("target");
        return join(
                List.of(target.resolve("classes")),
                tools(),
                jars(target.resolve("lib")),
                ownLibraries(),
                jars(ownJar().resolveSibling("lib")).stream()
                        .filter(jar -> isNamed(jar, "annulus-api"))
                        .toList());
    }

    /** The jars of the Cassandra server. Needs {@link #CASSANDRA_SERVER} to be built. */
    public static List<Path> cassandraServer() throws IOException {
        return jars(ownCheckout().resolve(CASSANDRA_SERVER).resolve("target/lib"));
    }

    /** Builds a module of the profile {@code peers}, unless that was done after the benchmarks were last built. */
    public static void build(String module, OutputDirectory output) throws IOException, InterruptedException {
        Path directory = ownCheckout().resolve(module);
        Path stamp = directory.resolve("target/built");
        if (Files.exists(stamp)
                && Files.getLastModifiedTime(stamp).compareTo(Files.getLastModifiedTime(ownJar())) > 0) {
            return;
        }
        System.err.println("Building " + module + " with Maven.");
        List<String> command =
                List.of("mvn", "-B", "-q", "-f", directory.resolve("pom.xml").toString(), "package");
        ChildProcess.run(command, output.log("maven"), BUILD_LIMIT);
        Files.writeString(stamp, Instant.now().toString());
    }

    private static Path ownJar() {
        return Path.of(URI.create(ClassPaths.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
    }

    /** The benchmarks and their rig, which must come before the rig of another checkout. */
    private static List<Path> tools() throws IOException {
        Stream<Path> rig = jars(ownJar().resolveSibling("lib")).stream().filter(jar -> isNamed(jar, "annulus-rig"));
        return Stream.concat(Stream.of(ownJar()), rig).toList();
    }

    private static List<Path> ownLibraries() throws IOException {
        return jars(ownJar().resolveSibling("lib")).stream()
                .filter(jar -> !isNamed(jar, "annulus-"))
                .toList();
    }

    private static List<Path> jars(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isNamed(Path jar, String prefix) {
        return jar.getFileName().toString().startsWith(prefix);
    }

    private static String join(List<?>... parts) {
        return Stream.of(parts)
                .flatMap(List::stream)
                .map(Object::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
