package io.annulus.itests.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sixteen threads on each of three real nodes compute one key of the default keyspace. {@code -Dannulus.computes=1000} sets the calls of each. */
@Tag("slow")
class ConcurrentComputesTest {
    private static final int CALLS = Integer.getInteger("annulus.computes", 50);
    private static final long PER_NODE = (long) CALLS * ComputingNode.THREADS;

    private LocalCluster cluster;

    @BeforeEach
    void begin() throws IOException, InterruptedException {
        cluster = LocalCluster.inTarget(3)
                .withProgram(ComputingNode.class, List.of())
                .spawn();
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    @Test
    @Tag("thorough")
    void theCountIsExactAndNoCallFails() throws IOException, InterruptedException {
        beginComputes();

        for (LocalNode node : cluster.nodes()) {
            assertEquals(PER_NODE + ",0,0", node.ask("end"), "returned, unknown and refused calls");
        }
        for (LocalNode node : cluster.nodes()) {
            assertEquals(PER_NODE + "," + PER_NODE + "," + PER_NODE, node.ask("counts"));
            assertEquals("0", node.ask("losses"));
        }
    }

    @Test
    void noLossIsSilentWhenTheFirstOwnerIsKilled() throws IOException, InterruptedException {
        String name = cluster.node(0).ask("owner");
        LocalNode owner = cluster.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findAny()
                .orElseThrow();
        List<LocalNode> survivors =
                cluster.nodes().stream().filter(node -> node != owner).toList();
        beginComputes();
        Await.until("a tenth of the calls", Duration.ofMinutes(5), () -> returnedAt(survivors.get(0)) >= PER_NODE / 10);
        long returnedAtOwner = returnedAt(owner);

        owner.kill();

        long[][] calls = {
            ComputingNode.numbers(survivors.get(0).ask("end")),
            ComputingNode.numbers(survivors.get(1).ask("end"))
        };
        String value = survivors.get(0).ask("counts");
        long[] counts = ComputingNode.numbers(value);
        boolean isLossReported = !survivors.get(0).ask("losses").equals("0")
                || !survivors.get(1).ask("losses").equals("0");
        assertTrue(
                isLossReported || counts[placeOf(owner)] >= returnedAtOwner,
                value + " after " + returnedAtOwner + " calls of " + name);
        for (int i = 0; i < calls.length; i++) {
            long count = counts[placeOf(survivors.get(i))];
            String facts = survivors.get(i).name() + " counts " + count + " after " + calls[i][0] + " returned, "
                    + calls[i][1] + " unknown and " + calls[i][2] + " refused calls; a conflict was reported: "
                    + isLossReported;
            System.out.println(facts);
            assertTrue(count <= calls[i][0] + calls[i][1], facts);
            assertTrue(count >= calls[i][0] || isLossReported, facts);
            assertTrue(calls[i][0] > PER_NODE / 2, facts);
        }
    }

    private void beginComputes() throws IOException, InterruptedException {
        for (LocalNode node : cluster.nodes()) {
            node.ask("begin", placeOf(node), CALLS);
        }
    }

    private int placeOf(LocalNode node) {
        return cluster.nodes().indexOf(node);
    }

    private static long returnedAt(LocalNode node) throws IOException, InterruptedException {
        return Long.parseLong(node.ask("returned"));
    }
}
