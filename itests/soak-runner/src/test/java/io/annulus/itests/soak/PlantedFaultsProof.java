package io.annulus.itests.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.itests.soak.check.Findings;
import io.annulus.itests.soak.check.Resource;
import io.annulus.itests.soak.check.Violation;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.report.RunRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A real soak finds what {@link FaultyNode} plants, and nothing else. It runs only on request. */
class PlantedFaultsProof {

    @Test
    void findsEveryLeakAndTheOneLostWrite() throws Exception {
        RunRecord run = Soak.run(SoakIT.plan(2, FaultyNode.class));

        Map<String, List<Findings.Row>> found =
                run.findings().stream().collect(Collectors.groupingBy(Findings.Row::kind));
        assertEquals(Set.of(Violation.LOST, "growth"), found.keySet());
        assertEquals(
                1,
                found.get(Violation.LOST).stream()
                        .map(row -> row.text().split(":")[0])
                        .distinct()
                        .count());
        assertEquals(
                Stream.of(Resource.values())
                        .map(resource -> Cluster.FIRST + " " + resource.label())
                        .toList(),
                found.get("growth").stream()
                        .map(row -> row.node() + " " + row.text().split(":")[0])
                        .toList());
    }
}
