package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.CommandResult;
import io.annulus.rig.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of {@code ./annulus} in folders with unusual names. */
@EnabledOnOs(OS.LINUX)
class CheckoutPathIT {

    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final String ARCHIVE =
            "karaf-assembly/target/annulus-karaf-assembly-" + System.getProperty("annulus.version") + ".tar.gz";

    @TempDir
    Path work;

    @Test
    @Tag("thorough")
    void dataAndWordsStayAsTheyAre() throws Exception {
        Path checkout = checkout("C #1");
        String value = "{\"a\":1}; $5";

        CommandResult result = run(
                checkout,
                "trap './annulus stop' EXIT; ./annulus cluster 1 && ./annulus exec 1 kv:put k '" + value
                        + "' && ./annulus exec 1 'kv:get k'");

        assertTrue(result.status() == 0 && result.text().contains("\n" + value + "\n"), result.text());
        assertTrue(Files.exists(checkout.resolve(".annulus/node1/data/identity")));
        assertEquals(List.of("C #1"), List.of(checkout.getParent().toFile().list()));
        String advice = run(checkout, "./annulus cluster 2").text();
        assertTrue(advice.endsWith("/C\\ #1/.annulus\n"), advice);
    }

    @Test
    void aPathThatNoSettingCanHoldIsRefused() throws Exception {
        CommandResult result = run(checkout("${home}"), "./annulus start");

        assertTrue(result.status() == 1 && result.text().contains("move the checkout"), result.text());
    }

    private Path checkout(String name) throws IOException {
        Path checkout = work.resolve("projects").resolve(name);
        Files.createDirectories(checkout.resolve(ARCHIVE).getParent());
        Files.copy(ROOT.resolve(ARCHIVE), checkout.resolve(ARCHIVE));
        Files.copy(ROOT.resolve("annulus"), checkout.resolve("annulus"));
        return checkout;
    }

    private CommandResult run(Path checkout, String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).directory(checkout.toFile());
        shell.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"),
                        "EXTRA_JAVA_OPTS", "-XX:TieredStopAtLevel=1",
                        "ANNULUS_SSH_PORT", Integer.toString(Ports.free()),
                        "ANNULUS_UDP_PORT", Integer.toString(Ports.free()),
                        "ANNULUS_REDIS_PORT", "0"));
        return CommandResult.of(
                shell.redirectInput(new File("/dev/null")), work.resolve("output"), Duration.ofMinutes(5));
    }
}
