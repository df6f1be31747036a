package io.annulus.exam;

import static org.ops4j.pax.exam.CoreOptions.maven;
import static org.ops4j.pax.exam.CoreOptions.mavenBundle;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.features;

import io.annulus.api.KeyspaceMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.options.CompositeOption;
import org.ops4j.pax.exam.options.extra.VMOption;

/**
 * A Pax Exam option that configures a Karaf with Annulus: {@code options(annulus(), bundle(...))}. Karaf uses free ports, and stays in
 * {@code target/exam} with its data until the test class has finished. Artifacts come from the local Maven repository if it has them.
 * Immutable; create it in the JVM that starts the tests.
 */
public final class AnnulusOptions implements CompositeOption {

    /** The system property with the port of Karaf's HTTP service, for tests that run in Karaf. */
    public static final String HTTP_PORT = "org.osgi.service.http.port";

    private static final int MOST_PEERS = 6;
    private static final String NODE = "etc/annulus.node.cfg";

    private final List<Option> karaf;
    /** That of the node in Karaf first. */
    private final List<Integer> ports;

    private final TreeMap<String, KeyspaceMode> keyspaces;
    private final int peers;

    private AnnulusOptions(
            List<Option> karaf, List<Integer> ports, TreeMap<String, KeyspaceMode> keyspaces, int peers) {
        this.karaf = karaf;
        this.ports = ports;
        this.keyspaces = keyspaces;
        this.peers = peers;
    }

    /**
     * A stock Karaf with the feature {@code annulus}: one node, with the keyspace {@code default}.
     *
     * @param more features of Karaf or of Annulus to install beside it, such as {@code annulus-http}
     */
    public static AnnulusOptions annulus(String... more) {
        Properties versions = versions();
        List<Option> karaf = new ArrayList<>(StockKaraf.options(versions.getProperty("karaf"), LocalRepository.find()));
        karaf.add(features(
                maven().groupId("io.annulus")
                        .artifactId("annulus-features")
                        .version(versions.getProperty("annulus"))
                        .classifier("features")
                        .type("xml"),
                Stream.concat(Stream.of("annulus"), Stream.of(more)).toArray(String[]::new)));
        List<Integer> ports = FreePorts.udp(1 + MOST_PEERS);
        karaf.add(editConfigurationFilePut(NODE, "port", ports.get(0).toString()));
        TreeMap<String, KeyspaceMode> keyspaces = new TreeMap<>();
        keyspaces.put("default", KeyspaceMode.CAUSAL);
        return new AnnulusOptions(karaf, ports, keyspaces, 0);
    }

    /** Returns a copy with one more keyspace on all nodes, with N = 3 and default settings. */
    public AnnulusOptions withKeyspace(String name, KeyspaceMode mode) {
        TreeMap<String, KeyspaceMode> more = new TreeMap<>(keyspaces);
        more.put(name, mode);
        List<Option> options = new ArrayList<>(karaf);
        String file = "etc/annulus.keyspace-" + name + ".cfg";
        options.add(editConfigurationFilePut(file, "name", name));
        options.add(editConfigurationFilePut(file, "mode", mode.text()));
        return new AnnulusOptions(options, ports, more, peers);
    }

    /**
     * Returns a copy with further nodes in the cluster. They are embedded nodes in separate processes, which a test controls through
     * {@link Peers}.
     *
     * @param count 1 to 6; with two, the cluster tolerates the loss of one node
     */
    public AnnulusOptions withPeers(int count) {
        if (count < 1 || count > MOST_PEERS) {
            throw new IllegalArgumentException(
                    "The number of peers, " + count + ", is out of range (1 to " + MOST_PEERS + ").");
        }
        return new AnnulusOptions(karaf, ports, keyspaces, count);
    }

    @Override
    public Option[] getOptions() {
        List<Option> all = new ArrayList<>(karaf);
        if (peers > 0) {
            all.addAll(cluster());
        }
        return all.toArray(new Option[0]);
    }

    /** The peers are started by a bundle in Karaf, and so end with it. */
    private List<Option> cluster() {
        String seeds =
                ports.stream().limit(1 + peers).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        String served = keyspaces.entrySet().stream()
                .map(keyspace -> keyspace.getKey() + "=" + keyspace.getValue())
                .collect(Collectors.joining(","));
        return List.of(
                editConfigurationFilePut(NODE, "seeds", seeds),
                new VMOption("-Dannulus.exam.seeds=" + seeds),
                new VMOption("-Dannulus.exam.keyspaces=" + served),
                new VMOption("-Dannulus.exam.classpath=" + System.getProperty("java.class.path")),
                mavenBundle("io.annulus", "annulus-pax-exam", versions().getProperty("annulus")));
    }

    private static Properties versions() {
        Properties versions = new Properties();
        try (InputStream in = AnnulusOptions.class.getResourceAsStream("versions.properties")) {
            versions.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return versions;
    }
}
