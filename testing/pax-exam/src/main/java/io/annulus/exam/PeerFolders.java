package io.annulus.exam;

import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.features;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ops4j.pax.exam.Option;

/**
 * The directories {@code peers/peerN} in the test's Karaf. Each is the {@code karaf.base} of a peer, with a copy of {@code etc}. The kit's
 * bundle starts the peers from there.
 *
 * @param ports the UDP ports of all nodes, with that of the test's Karaf first
 * @param installed which of the added boot features the peers install too
 */
record PeerFolders(List<Integer> ports, Predicate<String> installed) {

    private static final String FEATURE = "annulus-exam";
    private static final String REPOSITORY = FEATURE + ".xml";
    private static final String RMI_PROPERTIES = "org.ops4j.pax.exam.rbc.rmi.";

    /** What the test's Karaf needs for its peers. */
    List<Option> options() {
        String seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return List.of(
                editConfigurationFilePut(AnnulusOptions.NODE, "seeds", seeds),
                features("${karaf.home.uri}" + REPOSITORY, FEATURE));
    }

    /** Call it before Karaf starts, because a running one rewrites its files. */
    void write(Path home) throws IOException {
        try (InputStream repository = PeerFolders.class.getResourceAsStream(REPOSITORY)) {
            Files.copy(repository, home.resolve(REPOSITORY));
        }
        for (int number = 1; number < ports.size(); number++) {
            Path base = home.resolve("peers").resolve("peer" + number);
            Files.createDirectories(base.resolve("deploy"));
            copy(home.resolve("etc"), base.resolve("etc"));
            configure(base, ports.get(number));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private void configure(Path base, int port) throws IOException {
        String name = base.getFileName().toString();
        edit(
                base.resolve(AnnulusOptions.NODE),
                node -> node.putAll(
                        Map.of("name", name, "rack", name, "port", Integer.toString(port), "data.directory", "")));
        edit(base.resolve("etc/system.properties"), system -> {
            system.put("karaf.name", name);
            // Otherwise Pax Exam could take the peer for the test's Karaf.
            system.keySet().removeIf(key -> key.toString().startsWith(RMI_PROPERTIES));
        });
        edit(
                base.resolve("etc/org.apache.karaf.features.cfg"),
                features -> features.compute("featuresBoot", (key, all) -> bootFeatures(all.toString())));
        edit(
                base.resolve(StockKaraf.LOGGING),
                logging -> logging.put(StockKaraf.KEPT_LOG, "${karaf.home}-" + name + ".log"));
        for (StockKaraf.Port each : StockKaraf.freePorts()) {
            edit(base.resolve(each.file()), file -> file.put(each.key(), each.number()));
        }
    }

    /** Karaf lists its own features with their versions. */
    private String bootFeatures(String all) {
        return Stream.of(all.split(","))
                .map(String::strip)
                .filter(feature -> feature.contains("/") || feature.equals(FEATURE) || installed.test(feature))
                .collect(Collectors.joining(","));
    }

    private static void edit(Path file, Consumer<Properties> change) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        }
        change.accept(properties);
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
    }
}
