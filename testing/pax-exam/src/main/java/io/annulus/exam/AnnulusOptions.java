package io.annulus.exam;

import static org.ops4j.pax.exam.CoreOptions.bundle;
import static org.ops4j.pax.exam.CoreOptions.maven;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.features;

import io.annulus.api.KeyspaceMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.OptionUtils;
import org.ops4j.pax.exam.options.CompositeOption;

/**
 * A Pax Exam option that configures a Karaf with Annulus: {@code options(annulus().withProjectBundle())}. Karaf runs on an installed Java that it
 * supports, uses free ports, and stays in {@code target/exam} with its data until the test class has finished. Artifacts come from the local
 * Maven repository if it has them. A feature or bundle that cannot be installed fails the test at once. Immutable; create it in the JVM that
 * starts the tests.
 */
public final class AnnulusOptions implements CompositeOption {

    /** The system property with the port of Karaf's HTTP service, for tests that run in Karaf. */
    public static final String HTTP_PORT = "org.osgi.service.http.port";

    static final String NODE = "etc/annulus.node.cfg";

    private static final int MOST_PEERS = 6;

    private final List<Option> karaf;
    /** That of the test's Karaf first. */
    private final List<Integer> ports;

    private final Predicate<String> featuresOfPeers;
    private final int peers;

    private AnnulusOptions(List<Option> karaf, List<Integer> ports, Predicate<String> featuresOfPeers, int peers) {
        this.karaf = karaf;
        this.ports = ports;
        this.featuresOfPeers = featuresOfPeers;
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
        return new AnnulusOptions(karaf, ports, "annulus"::equals, 0);
    }

    /**
     * Returns a copy in which every node runs the bundle that the project has built in {@code target}, with the keyspaces that it declares.
     *
     * @throws IllegalStateException if there is no such jar, or it is not a bundle
     */
    public AnnulusOptions withProjectBundle() {
        Path jar = ProjectBundle.in(Path.of("target").toAbsolutePath(), System.getProperty("java.class.path"));
        return withApplication(bundle(jar.toUri().toString()));
    }

    /**
     * Returns a copy in which every node runs an application. The peers then also install the features and bundles of the test's other options,
     * on which it may depend.
     *
     * @param application options of Pax Exam, such as {@code mavenBundle} or {@code features}
     */
    public AnnulusOptions withApplication(Option... application) {
        return new AnnulusOptions(plus(OptionUtils.expand(application)), ports, feature -> true, peers);
    }

    /** Returns a copy with one more keyspace on all nodes, with N = 3 and default settings. */
    public AnnulusOptions withKeyspace(String name, KeyspaceMode mode) {
        String file = "etc/annulus.keyspace-" + name + ".cfg";
        List<Option> options =
                plus(editConfigurationFilePut(file, "name", name), editConfigurationFilePut(file, "mode", mode.text()));
        return new AnnulusOptions(options, ports, featuresOfPeers, peers);
    }

    /**
     * Returns a copy with further nodes in the cluster, which a test controls through {@link Peers}. Each is a Karaf with the same configuration
     * files. Without {@link #withProjectBundle} or {@link #withApplication}, they run only the feature {@code annulus}.
     *
     * @param count 1 to 6; with two, the cluster tolerates the loss of one node
     */
    public AnnulusOptions withPeers(int count) {
        if (count < 1 || count > MOST_PEERS) {
            throw new IllegalArgumentException(
                    "The number of peers, " + count + ", is out of range (1 to " + MOST_PEERS + ").");
        }
        return new AnnulusOptions(karaf, ports, featuresOfPeers, count);
    }

    /** @throws IllegalStateException if no installed Java can run Karaf */
    @Override
    public Option[] getOptions() {
        Optional<PeerFolders> folders = peers == 0
                ? Optional.empty()
                : Optional.of(new PeerFolders(ports.subList(0, 1 + peers), featuresOfPeers));
        Path kit = LocalRepository.find()
                .file("io.annulus", "annulus-pax-exam", versions().getProperty("annulus"), ".jar");
        List<Option> all = new ArrayList<>(karaf);
        folders.map(PeerFolders::options).ifPresent(all::addAll);
        all.addAll(new KarafStart(kit, folders).options());
        return all.toArray(new Option[0]);
    }

    private List<Option> plus(Option... more) {
        return Stream.concat(karaf.stream(), Stream.of(more)).toList();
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
