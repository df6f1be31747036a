package io.annulus.itests.soak;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.backup.Backups;
import io.annulus.api.repair.RepairRound;
import io.annulus.api.repair.RepairStatus;
import io.annulus.api.ring.Topology;
import io.annulus.api.watch.NodeWatch;
import io.annulus.embedded.AnnulusNode;
import io.annulus.itests.soak.agent.Agent;
import io.annulus.itests.soak.agent.Host;
import io.annulus.rig.process.ChildProgram;
import io.annulus.rig.process.NodeProgram;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** The main class of the soak's embedded nodes. */
public record EmbeddedHost(AnnulusNode node, Function<String, Keyspace> keyspaces) implements Host {

    public static void main(String[] settings) {
        NodeProgram.run(settings, node -> new EmbeddedHost(node, node::keyspace).serve());
    }

    /** Starts an agent, which ends with the JVM. */
    ChildProgram.Commands serve() throws IOException {
        new Agent(this);
        return NodeProgram.commands(node);
    }

    @Override
    public Annulus annulus() {
        return node.annulus();
    }

    @Override
    public Keyspace keyspace(String name) {
        return keyspaces.apply(name);
    }

    @Override
    public Topology topology() {
        return node.topology();
    }

    @Override
    public Backups backups() {
        return node.backups();
    }

    @Override
    public List<String> objections(NodeWatch.Question question) {
        return node.monitor().objections(question);
    }

    @Override
    public long blockCacheBytes() {
        String metric = node.monitor()
                .metrics()
                .lines()
                .filter(line -> line.startsWith("annulus_memory_bytes{") && line.contains("kind=\"cache\""))
                .findFirst()
                .orElseThrow();
        return (long) Double.parseDouble(metric.substring(metric.lastIndexOf(' ') + 1));
    }

    @Override
    public RepairRound startRepair() {
        return node.startRepair();
    }

    @Override
    public RepairStatus repairStatus() {
        return node.repairStatus();
    }
}
