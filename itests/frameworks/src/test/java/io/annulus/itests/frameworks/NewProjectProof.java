package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.Await;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.JavaCommand;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Builds the program of the manual outside the checkout, and runs its executable jar. */
class NewProjectProof {
    private static final Path EXAMPLE = Path.of("../../examples/spring-boot");
    private static final Pattern PRICE = Pattern.compile("Price\\[.*]");
    private static final String REPORT = "Report with token";

    private final List<ChildProcess> shops = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path project;

    @Test
    void threeInstancesShareACacheAndOneRunsTheJob() throws Exception {
        FileSystemUtils.copyRecursively(EXAMPLE.resolve("src"), project.resolve("src"));
        Files.copy(EXAMPLE.resolve("pom.xml"), project.resolve("pom.xml"));
        List<String> lines =
                new ArrayList<>(Files.readAllLines(project.resolve("src/main/java/org/example/shop/Shop.java")));
        lines.addAll(Files.readAllLines(project.resolve("src/main/resources/application.properties")));
        lines.removeIf(line -> line.isBlank() || line.startsWith("import ") || line.startsWith("package "));
        assertTrue(Files.readAllLines(Path.of("../../docs/spring-boot.md")).containsAll(lines));
        assertTrue(lines.size() < 15);
        ChildProcess.run(
                List.of("mvn", "-B", "-Dmaven.repo.local=" + System.getProperty("localRepository"), "package"),
                project.resolve("maven.log"),
                Duration.ofMinutes(5));

        LocalCluster addresses = LocalCluster.in(project, 3);
        for (LocalNode node : addresses.nodes()) {
            start(
                    "--annulus.node.port=" + node.port(),
                    "--annulus.node.data-directory=" + node.name(),
                    "--annulus.node.seeds=" + addresses.seeds());
        }
        assertEquals(priceOf(shops.get(0)), priceOf(shops.get(1)));
        assertEquals(priceOf(shops.get(0)), priceOf(shops.get(2)));
        Await.until("the job runs", () -> reporters() > 0);
        Await.millis(3_000);
        assertEquals(1, reporters());

        ChildProcess lone = start("--spring.config.name=none");
        assertNotEquals(priceOf(shops.get(0)), priceOf(lone));
        lone.awaitOutput(REPORT);
        System.out.println("project: " + lines.size() + " lines; an instance without properties runs too");
    }

    @AfterEach
    void stop() {
        shops.forEach(ChildProcess::kill);
    }

    private ChildProcess start(String... arguments) throws IOException {
        List<String> command = JavaCommand.of(
                project,
                JavaCommand.SMALL,
                "target/shop-1.jar",
                "org.springframework.boot.loader.launch.JarLauncher",
                List.of(arguments));
        shops.add(ChildProcess.start(command, project.resolve("shop" + shops.size() + ".log")));
        return shops.get(shops.size() - 1);
    }

    private static String priceOf(ChildProcess shop) throws Exception {
        shop.awaitReady(
                () -> PRICE.matcher(shop.output()).find() || shop.output().contains("Exception in thread"));
        return PRICE.matcher(shop.output()).results().findFirst().orElseThrow().group();
    }

    private int reporters() throws IOException {
        int count = 0;
        for (ChildProcess shop : shops) {
            count += shop.output().contains(REPORT) ? 1 : 0;
        }
        return count;
    }
}
