package io.annulus.exam;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ops4j.pax.exam.CoreOptions.systemProperty;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.ops4j.pax.exam.Option;

/** Why Karaf or a peer could not download, resolve or start the features and bundles of a test. Karaf only logs that. */
final class BootFailure {

    private static final String FILE = "boot-failure.log";
    private static final String INSTALLER = "org.apache.karaf.features.internal.service.BootFeaturesInstaller";

    private BootFailure() {}

    /** Makes Karaf write such a failure into a file of its own, and stop. */
    static List<Option> options() {
        String file = StockKaraf.LOGGING;
        return List.of(
                systemProperty("karaf.require.successful.features.boot").value("true"),
                editConfigurationFilePut(file, "log4j2.appender.boot.type", "File"),
                editConfigurationFilePut(file, "log4j2.appender.boot.name", "Boot"),
                editConfigurationFilePut(file, "log4j2.appender.boot.fileName", "${karaf.home}/" + FILE),
                editConfigurationFilePut(file, "log4j2.appender.boot.layout.type", "PatternLayout"),
                editConfigurationFilePut(file, "log4j2.appender.boot.layout.pattern", "%throwable"),
                editConfigurationFilePut(file, "log4j2.logger.boot.name", INSTALLER),
                editConfigurationFilePut(file, "log4j2.logger.boot.level", "INFO"),
                editConfigurationFilePut(file, "log4j2.logger.boot.appenderRef.Boot.level", "ERROR"),
                editConfigurationFilePut(file, "log4j2.logger.boot.appenderRef.Boot.ref", "Boot"));
    }

    /** @throws IllegalStateException with the causes, if the Karaf in this directory has failed */
    static void check(Path home) {
        Path file = home.resolve(FILE);
        if (file.toFile().length() == 0) {
            return;
        }
        try {
            String causes = new String(Files.readAllBytes(file), UTF_8)
                    .lines()
                    .filter(line -> !line.matches("\\s+(at |\\.\\.\\. ).*"))
                    .map(String::strip)
                    .distinct()
                    .collect(Collectors.joining("\n"));
            throw new IllegalStateException(
                    "Karaf cannot install the test's features and bundles: " + causes + "\nSee " + home + ".log");
        } catch (IOException e) {
            throw new UncheckedIOException("Karaf's boot has failed. See " + home + ".log", e);
        }
    }
}
