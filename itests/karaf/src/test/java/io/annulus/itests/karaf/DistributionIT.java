package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the distribution leaves closed, and what keeps its start from waiting for itself. */
class DistributionIT {

    private static final Path ETC =
            Path.of(System.getProperty("annulus.root"), "karaf-assembly", "target", "assembly", "etc");

    @Test
    void consoleListensOnLoopbackAlone() throws IOException {
        assertEquals("127.0.0.1", properties("org.apache.karaf.shell.cfg").getProperty("sshHost"));
    }

    @Test
    void commandsThatInstallCodeOrSwitchUsersNeedAdmin() throws IOException {
        for (String rule : List.of(
                "config:install", "feature:repo-add", "feature:install", "jaas:*", "instance:*", "ssh:*", "dev:*")) {
            String[] parts = rule.split(":");
            assertEquals(
                    "admin",
                    properties("org.apache.karaf.command.acl." + parts[0] + ".cfg")
                            .getProperty(parts[1]),
                    rule);
        }
    }

    @Test
    void nobodyCanLogIn() throws IOException {
        assertEquals(Set.of("_g_:admingroup"), properties("users.properties").stringPropertyNames());
        assertEquals(Set.of("_g_:admingroup"), properties("keys.properties").stringPropertyNames());
    }

    @Test
    void noPortsForJmx() throws IOException {
        String boot = properties("org.apache.karaf.features.cfg").getProperty("featuresBoot");

        assertTrue(boot.contains("annulus/"), boot);
        assertFalse(boot.contains("management"), boot);
    }

    @Test
    void eventAdminIsThereBeforeTheFeaturesService() throws IOException {
        String startup = Files.readString(ETC.resolve("startup.properties"));

        assertTrue(startup.contains("org.apache.karaf.services.eventadmin"), startup);
    }

    @Test
    void consoleWaitsForItsCommands() throws IOException {
        assertEquals("true", properties("config.properties").getProperty("karaf.delay.console"));
    }

    @Test
    void startScriptsNameTheDocumentedModulesThatAreMissing() throws Exception {
        List<String> documented =
                Files.readAllLines(Path.of(System.getProperty("annulus.root"), "docs", "jvm.md")).stream()
                        .filter(row -> row.contains("` | Every node") || row.contains("` | Karaf,"))
                        .map(row -> row.split("\\|")[1].replaceAll("[` ]", ""))
                        .toList();
        String modules = String.join(",", documented);

        String warning = setenv("java.base");

        assertTrue(warning.contains("lacks the modules " + modules + ". "), warning);
        assertEquals("", setenv(modules));
    }

    private static String setenv(String modules) throws IOException, InterruptedException {
        Path bin = ETC.resolveSibling("bin");
        ProcessBuilder script = new ProcessBuilder("sh", bin.resolve("setenv").toString()).redirectErrorStream(true);
        script.environment().put("DIRNAME", bin.toString());
        script.environment().put("KARAF_SCRIPT", "karaf");
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        script.environment().put("JDK_JAVA_OPTIONS", "--limit-modules=" + modules);
        Process process = script.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed;
    }

    private static Properties properties(String file) throws IOException {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(ETC.resolve(file))) {
            properties.load(in);
        }
        return properties;
    }
}
