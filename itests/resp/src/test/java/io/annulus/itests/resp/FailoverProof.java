package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Relay;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import org.junit.jupiter.api.Test;

/** A Sentinel client leaves a node that is cut off, frozen, stopped or dead. */
class FailoverProof {
    @Test
    void lettuceMovesToALivingNode() throws Exception {
        try (Relay network = new Relay();
                LocalCluster nodes = RedisNode.cluster(3, "-Xmx256m", "-XX:TieredStopAtLevel=1")
                        .through(network::portFor)
                        .spawn();
                RedisClient client = RedisClient.create()) {
            RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId("mymaster");
            nodes.nodes().forEach(node -> uri.withSentinel("127.0.0.1", node.port()));
            RedisCommands<String, String> redis = client.connect(uri.build()).sync();
            Await.until("a write", () -> writes(redis));
            assertTrue(redis.info("server").contains("tcp_port:" + nodes.node(0).port()));

            network.isolate(nodes.node(0).process().pid());
            Await.until("a write after the partition", () -> writes(redis));
            assertTrue(redis.info("server").contains("tcp_port:" + nodes.node(1).port()));

            network.heal();
            nodes.node(1).kill();
            Await.until("a write after the kill", () -> writes(redis));
        }
    }

    @Test
    void jedisMovesToALivingNode() throws Exception {
        try (Relay network = new Relay();
                LocalCluster nodes = RedisNode.cluster(3, "-Xmx256m", "-XX:TieredStopAtLevel=1")
                        .through(network::portFor)
                        .spawn();
                SentinelJedis jedis = new SentinelJedis(
                        nodes.nodes().stream().map(LocalNode::port).toList())) {
            LocalNode frozen = masterOf(jedis, nodes);
            frozen.process().signal("STOP");
            jedis.awaitWriteAvoiding(frozen.port());
            frozen.process().signal("CONT");
            nodes.awaitServing();

            LocalNode cutOff = masterOf(jedis, nodes);
            network.isolate(cutOff.process().pid());
            jedis.awaitWriteAvoiding(cutOff.port());
            network.heal();
            nodes.awaitServing();

            LocalNode stopped = masterOf(jedis, nodes).stop();
            jedis.awaitWriteAvoiding(stopped.port());
            stopped.spawn();
            nodes.awaitServing();

            jedis.awaitWriteAvoiding(masterOf(jedis, nodes).kill().port());
        }
    }

    private static LocalNode masterOf(SentinelJedis jedis, LocalCluster nodes) throws InterruptedException {
        int port = jedis.awaitMaster();
        return nodes.nodes().stream()
                .filter(node -> node.port() == port)
                .findAny()
                .orElseThrow();
    }

    private static boolean writes(RedisCommands<String, String> redis) {
        try {
            return redis.set("key", "value").equals("OK");
        } catch (RedisException notYet) {
            return false;
        }
    }
}
