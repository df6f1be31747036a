package io.annulus.exam;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.karaf.options.KarafDistributionConfigurationFilePutOption;
import org.ops4j.pax.exam.options.extra.VMOption;

/**
 * The last steps before each start of a Karaf. Pax Exam has no callback for them, but its {@code KarafTestContainer} reads the values of file
 * options, then the property {@code java.home}, then the JVM options, and then starts the process. Two options therefore serve as callbacks.
 * Pax Exam calls them on one thread.
 */
final class KarafStart {

    private static final String JAVA_HOME = "java.home";

    /** A file of this name tells which of the unpacked Karafs is about to start. */
    private final String marker = UUID.randomUUID() + ".start";

    private final String ownJava = System.getProperty(JAVA_HOME);
    private final Path karafJava = KarafJava.home();
    private final Path kit;
    private final Optional<PeerFolders> peers;

    /** @param kit the jar of this class */
    KarafStart(Path kit, Optional<PeerFolders> peers) {
        this.kit = kit;
        this.peers = peers;
    }

    List<Option> options() {
        WatchedRmi.install();
        Option editing = new KarafDistributionConfigurationFilePutOption(marker, "starting", "true") {
            @Override
            public Object getValue() {
                System.setProperty(JAVA_HOME, karafJava.toString());
                return super.getValue();
            }
        };
        Option launching = new VMOption("-javaagent:" + kit) {
            @Override
            public String getOption() {
                System.setProperty(JAVA_HOME, ownJava);
                prepare();
                return super.getOption();
            }
        };
        return List.of(editing, launching);
    }

    private void prepare() {
        try (Stream<Path> unpacked = Files.list(StockKaraf.directory())) {
            Path home = unpacked.filter(each -> Files.exists(each.resolve(marker)))
                    .findAny()
                    .orElseThrow(() -> new IllegalStateException("Karaf is not in " + StockKaraf.directory()
                            + ". Remove karafDistributionConfiguration(), because annulus() has one."));
            Files.delete(home.resolve(marker));
            WatchedRmi.watch(home);
            Path bundles = home.resolve("test-dependencies.xml");
            Files.writeString(bundles, withAbsoluteUrls(Files.readString(bundles), Path.of("")));
            if (peers.isPresent()) {
                peers.get().write(home);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot prepare the Karaf in " + StockKaraf.directory() + ".", e);
        }
    }

    /** Karaf has another working directory, where it would not find {@code file:target/my-bundle.jar}. */
    static String withAbsoluteUrls(String features, Path project) {
        String base = project.toAbsolutePath().toUri().toString().replace("&", "&amp;");
        return features.replaceAll("(?<=[>:])file:(?!/)", Matcher.quoteReplacement(base));
    }
}
