package io.annulus.itests.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.soak.check.Growth;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.report.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The soak of a minute, at a rate that leaves room for the modules that are tested beside it. */
class SoakIT {
    /** Its events begin with a kill, a join, a decommission and a restart. */
    private static final long SEED = 7754;

    @Test
    @Tag("thorough")
    void aMinutePasses() throws Exception {
        Plan plan = plan(1, EmbeddedHost.class);

        RunRecord run = Soak.run(plan);

        assertEquals(List.of(), run.findings(), plan.page().toString());
        assertTrue(run.marks().stream()
                .anyMatch(mark -> !List.of("read back", RunRecord.STALL).contains(mark.kind())));
        assertTrue(Growth.of(run.samples()).stream()
                .anyMatch(growth -> growth.node().equals(Cluster.FIRST)));
        assertTrue(Files.readString(plan.page()).contains(": passed"));
    }

    static Plan plan(int minutes, Class<?> program) throws IOException {
        return new Plan(
                Duration.ofMinutes(minutes),
                Long.getLong("annulus.seed", SEED),
                20,
                Files.createTempDirectory(Files.createDirectories(Path.of("target/runs")), program.getSimpleName()),
                Path.of(System.getProperty("annulus.distribution")),
                program,
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    }
}
