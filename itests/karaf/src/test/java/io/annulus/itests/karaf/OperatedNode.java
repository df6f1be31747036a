package io.annulus.itests.karaf;

import io.annulus.api.Keyspace;
import io.annulus.api.cluster.Member;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Topology;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.NodeProgram;
import java.util.Arrays;
import java.util.Random;

/** An embedded node in a child JVM that takes an operator's commands, so that a test needs only one Karaf. */
final class OperatedNode {

    private static final int MAINTENANCE_MILLIS = 1_800_000;

    private OperatedNode() {}

    public static void main(String[] settings) {
        NodeProgram.run(settings, node -> command -> obey(node, command));
    }

    private static String obey(AnnulusNode node, String command) {
        switch (command) {
            case "drain" -> node.annulus().drain(10_000).toCompletableFuture().join();
            case "undo-drain" -> node.annulus().undoDrain();
            case "maintenance" -> node.annulus().announceMaintenance(MAINTENANCE_MILLIS);
            case "fill" -> fill(node.keyspace("default"));
            case "join-slowly" -> joinSlowly(node);
            default -> throw new IllegalArgumentException("Unknown command '" + command + "'.");
        }
        return "done";
    }

    private static void fill(Keyspace keyspace) {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            byte[] value = new byte[50_000];
            random.nextBytes(value);
            keyspace.put(Arrays.copyOf(value, 8), value).toCompletableFuture().join();
        }
    }

    private static void joinSlowly(AnnulusNode node) {
        Member self = node.annulus().status().self();
        Topology topology = node.topology();
        topology.add(new RingChange.Join(
                        new RingMember(self.node(), self.endpoint(), self.storeId(), self.rack(), self.weight())))
                .thenCompose(plan -> topology.commit(false))
                .thenCompose(job -> topology.throttle(job.id(), 64 << 10))
                .toCompletableFuture()
                .join();
    }
}
