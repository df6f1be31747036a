package io.annulus.benchmarks.scale;

import io.annulus.api.Keyspace;
import io.annulus.api.cluster.Member;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.NodeProgram;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** The rings that the scale programs measure, with default settings and a cluster key. Closing one deletes its data. */
final class Rings {

    static final String LATEST = "last-write-wins";
    static final String CAUSAL = "causal";
    static final List<String> ZONED_KEYSPACES = List.of(LATEST, CAUSAL);
    static final int LIMIT_SECONDS = 120;

    private static final String KEYSPACE = "bench";

    private Rings() {}

    /** Stopped nodes with one {@link #keyspace}. */
    static LocalCluster of(int founders, String mode) throws IOException {
        return LocalCluster.temporary(founders).withClusterKey().withKeyspace(KEYSPACE, mode);
    }

    /** Stopped nodes with the {@link #ZONED_KEYSPACES} and a rack each. The founders are in the zones in turn, and later nodes are in the first. */
    static LocalCluster zoned(int founders, int later, int zones) throws IOException {
        LocalCluster nodes = LocalCluster.temporary(founders)
                .withClusterKey()
                .withProgram(NodeProgram.class, List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", Program.OPENS));
        ZONED_KEYSPACES.forEach(mode -> nodes.withKeyspace(mode, mode));
        IntStream.range(0, founders).forEach(i -> nodes.node(i).set("rack", "zone" + i % zones + "/rack" + i));
        IntStream.range(founders, founders + later).forEach(i -> nodes.add().set("rack", "zone0/rack" + i));
        return nodes;
    }

    static Keyspace keyspace(LocalCluster nodes, int number) {
        return nodes.embedded(number).keyspace(KEYSPACE);
    }

    /** Starts nodes in this JVM, on their data if they have run before. */
    static List<AnnulusNode> start(LocalCluster nodes, IntStream numbers) {
        return numbers.mapToObj(i -> nodes.node(i).start().embedded()).toList();
    }

    /** Starts nodes in one new JVM, so that they can be killed together. */
    static ChildProcess startApart(LocalCluster nodes, IntStream numbers) throws IOException {
        List<LocalNode> chosen = numbers.mapToObj(nodes::node).toList();
        return chosen.get(0).spawnWith(chosen.subList(1, chosen.size())).process();
    }

    static RingChange joinOf(AnnulusNode node) {
        Member self = node.annulus().status().self();
        return new RingChange.Join(
                new RingMember(self.node(), self.endpoint(), self.storeId(), self.rack(), self.weight()));
    }
}
