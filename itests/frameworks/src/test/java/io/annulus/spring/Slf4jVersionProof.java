package io.annulus.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resolves a new project that lists Annulus before its logging backend. Inside this build, the root POM would fix the version. */
class Slf4jVersionProof {
    private static final String PROJECT = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>org.example</groupId><artifactId>application</artifactId><version>1</version>
              <dependencies>%s</dependencies>
            </project>
            """;

    @ParameterizedTest
    @CsvSource({"1.7.30,1.7.30", "2.0.17,2.0.17", ",1.7.36"})
    void theBackendChoosesTheVersion(String backend, String expected, @TempDir Path project) throws Exception {
        String annulus = System.getProperty("annulus.version");
        Files.writeString(
                project.resolve("pom.xml"),
                String.format(
                        Locale.ROOT,
                        PROJECT,
                        dependency("io.annulus", "annulus-embedded", annulus)
                                + dependency("io.annulus", "annulus-testkit", annulus)
                                + (backend == null ? "" : dependency("org.slf4j", "slf4j-simple", backend))));

        String resolved = ChildProcess.run(
                List.of("mvn", "-B", "-Dmaven.repo.local=" + System.getProperty("localRepository"), "dependency:list"),
                project.resolve("maven.log"),
                Duration.ofMinutes(5));

        assertTrue(resolved.contains("slf4j-api:jar:" + expected + ":compile"), resolved);
    }

    private static String dependency(String group, String artifact, String version) {
        return String.format(
                Locale.ROOT,
                "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>",
                group,
                artifact,
                version);
    }
}
