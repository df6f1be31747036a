package io.annulus.replication.admin.health.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SameCausesTest {

    @Test
    void problemsThatDifferOnlyInTheirKeyspaceAreOne() {
        List<Problem> problems = IntStream.range(0, 20)
                .mapToObj(i -> Problem.degraded(
                        "copies", "Keyspace 'k" + i + "' has 2 of its " + (3 + i % 2) + " replicas. Run kv:join."))
                .toList();

        assertEquals(
                List.of(
                        Problem.degraded(
                                "copies",
                                "Keyspace 'k0' has 2 of its 3 replicas. Run kv:join. The same holds for keyspaces 'k1', 'k2', 'k3' and 16 more.")),
                SameCauses.ofOneNode(problems, false));
    }

    @Test
    void twoCausesWithOneHeadlineStayApartAndEachNamesItsNodes() {
        Problem bytes = Problem.degraded(Problem.STORAGE, "Storage: no bytes are left.");
        Problem files = Problem.degraded(Problem.STORAGE, "Storage: no files are left.");
        Map<NodeId, List<Problem>> byNode = new TreeMap<>();
        byNode.put(new NodeId("a"), SameCauses.ofOneNode(List.of(bytes, files), false));
        byNode.put(new NodeId("b"), List.of(files));

        assertEquals(
                List.of("a: Storage: no bytes are left.", "a and b: Storage: no files are left."),
                SameCauses.ofNodes(byNode).stream()
                        .map(shared -> ReportedEntry.of(shared, Optional.empty(), new NodeId("a"), false)
                                .cause())
                        .toList());
    }
}
