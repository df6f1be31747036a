package io.annulus.itests.resp;

import io.annulus.api.Annulus;
import io.annulus.resp.RespServer;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.NodeProgram;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node with a Redis port. Database 0 is linearizable, 1 is causal and 2 is last-write-wins. */
final class RedisNode {

    static final List<String> DATABASES = List.of("redis", "default", "latest");

    private RedisNode() {}

    public static void main(String[] settings) {
        NodeProgram.run(settings, node -> {
            serve(node.annulus(), Map.of("port", System.getProperty("redis.port")));
            return NodeProgram.commands(node);
        });
    }

    /** The Redis port of a child has the number of its UDP port. */
    static LocalCluster cluster(int count, String... jvmOptions) throws IOException {
        LocalCluster cluster = LocalCluster.inTarget(count)
                .withProgram(RedisNode.class, List.of(jvmOptions))
                .withKeyspace("default", "causal")
                .withKeyspace("redis", "linearizable")
                .withKeyspace("latest", "last-write-wins");
        cluster.nodes().forEach(node -> node.property("redis.port", node.port()));
        return cluster;
    }

    static RespServer serve(Annulus annulus, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("databases", String.join(",", DATABASES));
        return RespServer.start(annulus, all);
    }
}
