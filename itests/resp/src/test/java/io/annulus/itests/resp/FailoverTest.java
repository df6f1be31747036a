package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.resp.RespServer;
import io.annulus.rig.process.LocalCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link FailoverProof} has the faults that need nodes in processes of their own. */
@Tag("slow")
class FailoverTest {
    @Test
    void jedisLeavesADrainedNodeAfterOneEvent() throws Exception {
        try (LocalCluster nodes = RedisNode.cluster(2).start();
                RespServer first = RedisNode.serve(nodes.embedded(0).annulus(), Map.of());
                RespServer second = RedisNode.serve(nodes.embedded(1).annulus(), Map.of());
                SentinelJedis jedis = new SentinelJedis(List.of(first.port(), second.port()))) {
            int master = jedis.awaitMaster();
            int other = master == first.port() ? second.port() : first.port();
            try (RawClient subscriber = new RawClient(other)) {
                subscriber.expect("SUBSCRIBE +switch-master -> [subscribe", "PSUBSCRIBE * -> [psubscribe");

                nodes.embedded(master == first.port() ? 0 : 1)
                        .annulus()
                        .drain(5000)
                        .toCompletableFuture()
                        .join();

                jedis.awaitWriteAvoiding(master);
                String event = "+switch-master, mymaster 127.0.0.1 " + other + " 127.0.0.1 " + other + "]";
                assertEquals("[message, " + event, subscriber.reply());
                assertEquals("[pmessage, *, " + event, subscriber.reply());
                subscriber.expect("PING -> [pong");
            }
        }
    }
}
