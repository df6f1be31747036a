package io.annulus.exam;

import static org.ops4j.pax.exam.CoreOptions.systemProperty;
import static org.ops4j.pax.exam.CoreOptions.systemTimeout;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.configureConsole;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.configureSecurity;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.karafDistributionConfiguration;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.logLevel;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ops4j.pax.exam.ConfigurationManager;
import org.ops4j.pax.exam.Constants;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.karaf.options.LogLevelOption;
import org.ops4j.pax.exam.options.extra.VMOption;

/**
 * A stock Karaf, unpacked anew for each test class. Pax Exam builds a java command line of its own, so the flags of bin/karaf
 * are repeated here; not one of them is ours.
 */
final class StockKaraf {
    static final String LOGGING = "etc/org.ops4j.pax.logging.cfg";
    static final String KEPT_LOG = "log4j2.appender.kept.fileName";

    private static final String SERVICE_MILLIS = "120000";

    private static final long BOOT_MILLIS = 180_000;

    private static final String CENTRAL = "https://repo1.maven.org/maven2@id=central";

    /** A TCP port of Karaf, and where it is configured. */
    record Port(String file, String key, String number) {}

    private StockKaraf() {}

    /** Where Pax Exam unpacks each Karaf into a folder of its own. */
    static Path directory() {
        return Path.of("target/exam").toAbsolutePath();
    }

    static List<Option> options(String version, LocalRepository repository) {
        Path archive = repository.file("org.apache.karaf", "apache-karaf", version, ".tar.gz");
        List<Option> options = new ArrayList<>(List.of(
                // The injector reads its timeout in the container, which has no exam.properties.
                systemProperty(Constants.EXAM_SERVICE_TIMEOUT_KEY)
                        .value(new ConfigurationManager()
                                .getProperty(Constants.EXAM_SERVICE_TIMEOUT_KEY, SERVICE_MILLIS)),
                karafDistributionConfiguration()
                        .frameworkUrl(archive.toUri().toString())
                        .karafVersion(version)
                        .name("Karaf")
                        .unpackDirectory(directory().toFile())
                        .useDeployFolder(false),
                configureSecurity().disableKarafMBeanServerBuilder(),
                configureConsole().ignoreLocalConsole().ignoreRemoteShell(),
                logLevel(LogLevelOption.LogLevel.INFO),
                systemTimeout(BOOT_MILLIS)));
        options.addAll(repositories(repository));
        options.addAll(configurationAfterFeaturesService());
        options.addAll(keptLog());
        options.addAll(BootFailure.options());
        options.addAll(ports());
        for (String flag : flagsOfKaraf(version)) {
            options.add(new VMOption(flag));
        }
        return options;
    }

    /** Snapshots come from the local one alone; asking for them elsewhere takes a minute where there is no network. */
    private static List<Option> repositories(LocalRepository local) {
        String file = "etc/org.ops4j.pax.url.mvn.cfg";
        return List.of(
                editConfigurationFilePut(
                        file,
                        "org.ops4j.pax.url.mvn.localRepository",
                        local.directory().toString()),
                editConfigurationFilePut(file, "org.ops4j.pax.url.mvn.repositories", CENTRAL));
    }

    /**
     * Delays the first scan of etc, which brings up the {@code mvn:} URL handler, until the features service (start level 15) has
     * had a second to look for that handler. If the handler appears while the service looks, the service restarts after the boot, just
     * as the first test loads its classes. The restart unregisters a resolver hook, and Felix then fails a dynamic import in progress
     * with a ClassNotFoundException.
     */
    private static List<Option> configurationAfterFeaturesService() {
        String file = "etc/config.properties";
        return List.of(
                editConfigurationFilePut(file, "felix.fileinstall.noInitialDelay", "false"),
                editConfigurationFilePut(file, "felix.fileinstall.active.level", "16"));
    }

    /** Writes a copy of the log beside Karaf's directory, because Pax Exam deletes that directory even after a failure. */
    private static List<Option> keptLog() {
        String file = LOGGING;
        return List.of(
                editConfigurationFilePut(file, "log4j2.appender.kept.type", "File"),
                editConfigurationFilePut(file, "log4j2.appender.kept.name", "Kept"),
                editConfigurationFilePut(file, KEPT_LOG, "${karaf.base}.log"),
                editConfigurationFilePut(file, "log4j2.appender.kept.layout.type", "PatternLayout"),
                editConfigurationFilePut(file, "log4j2.appender.kept.layout.pattern", "${log4j2.pattern}"),
                editConfigurationFilePut(file, "log4j2.rootLogger.appenderRef.Kept.ref", "Kept"));
    }

    private static List<Option> ports() {
        List<Option> options = new ArrayList<>();
        for (Port port : freePorts()) {
            options.add(editConfigurationFilePut(port.file(), port.key(), port.number()));
            if (port.key().equals(AnnulusOptions.HTTP_PORT)) {
                options.add(new VMOption("-D" + port.key() + "=" + port.number()));
            }
        }
        return options;
    }

    static List<Port> freePorts() {
        List<String> free = FreePorts.tcp(4).stream().map(Object::toString).toList();
        String management = "etc/org.apache.karaf.management.cfg";
        return List.of(
                new Port("etc/org.apache.karaf.shell.cfg", "sshPort", free.get(0)),
                new Port(management, "rmiRegistryPort", free.get(1)),
                new Port(management, "rmiServerPort", free.get(2)),
                new Port("etc/org.ops4j.pax.web.cfg", AnnulusOptions.HTTP_PORT, free.get(3)));
    }

    private static List<String> flagsOfKaraf(String version) {
        List<String> flags = new ArrayList<>(List.of(
                "--add-reads=java.xml=java.logging",
                "--patch-module",
                "java.base=lib/endorsed/org.apache.karaf.specs.locator-" + version + ".jar",
                "--patch-module",
                "java.xml=lib/endorsed/org.apache.karaf.specs.java.xml-" + version + ".jar",
                "--add-exports=java.base/org.apache.karaf.specs.locator=java.xml,ALL-UNNAMED"));
        for (String opened : List.of(
                "java.base/java.security",
                "java.base/java.net",
                "java.base/java.lang",
                "java.base/java.util",
                "java.naming/javax.naming.spi",
                "java.rmi/sun.rmi.transport.tcp")) {
            flags.addAll(List.of("--add-opens", opened + "=ALL-UNNAMED"));
        }
        for (String exported : List.of(
                "java.base/sun.net.www.protocol.file",
                "java.base/sun.net.www.protocol.ftp",
                "java.base/sun.net.www.protocol.http",
                "java.base/sun.net.www.protocol.https",
                "java.base/sun.net.www.protocol.jar",
                "java.base/sun.net.www.content.text",
                "jdk.xml.dom/org.w3c.dom.html",
                "jdk.naming.rmi/com.sun.jndi.url.rmi",
                "java.rmi/sun.rmi.registry",
                "java.security.sasl/com.sun.security.sasl",
                "java.naming/com.sun.jndi.ldap")) {
            flags.add("--add-exports=" + exported + "=ALL-UNNAMED");
        }
        flags.addAll(List.of("-classpath", "lib/jdk9plus/*" + File.pathSeparator + "lib/boot/*"));
        return flags;
    }
}
