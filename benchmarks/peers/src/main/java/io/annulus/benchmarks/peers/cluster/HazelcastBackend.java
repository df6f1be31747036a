package io.annulus.benchmarks.peers.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.annulus.benchmarks.cluster.Backend;
import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.Store;
import io.annulus.rig.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;

/** An embedded Hazelcast map. A write waits for two of three copies, a read goes to the partition owner, and nothing is on disk. */
public final class HazelcastBackend implements Backend {

    private static final int PORT = 5701;
    private static final String MAP = "bench";
    private static final Executor SAME_THREAD = Runnable::run;

    private record MapStore(IMap<byte[], byte[]> map) implements Store {

        @Override
        public void put(byte[] key, byte[] value, Callback callback) {
            map.setAsync(key, value).whenCompleteAsync((none, failure) -> callback.onDone(null, failure), SAME_THREAD);
        }

        @Override
        public void get(byte[] key, Callback callback) {
            map.getAsync(key).whenCompleteAsync(callback::onDone, SAME_THREAD);
        }
    }

    @Override
    public void startNode(ClusterSpec cluster, int number) {
        // The first operation assigns the partitions.
        Hazelcast.newHazelcastInstance(config(cluster, number)).getMap(MAP).size();
    }

    @Override
    public Store connect(ClusterSpec cluster) throws IOException, InterruptedException {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config(cluster, 1));
        Await.until(
                "all Hazelcast members hold their partitions",
                Duration.ofMinutes(3),
                () -> member.getCluster().getMembers().size() == cluster.nodes()
                        && member.getPartitionService().isClusterSafe());
        return new MapStore(member.getMap(MAP));
    }

    private static Config config(ClusterSpec cluster, int number) {
        Config config = new Config()
                .setClusterName("annulus-bench")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.wait.seconds.before.join", "0")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.local.localAddress", cluster.host(number));
        JoinConfig join = config.getNetworkConfig()
                .setPort(PORT)
                .setPortAutoIncrement(false)
                .getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(cluster.endpoints(PORT));
        return config.addMapConfig(new MapConfig(MAP)
                .setBackupCount(1)
                .setAsyncBackupCount(1)
                .setReadBackupData(false)
                .setInMemoryFormat(InMemoryFormat.BINARY)
                .setStatisticsEnabled(false)
                .setPerEntryStatsEnabled(false));
    }
}
