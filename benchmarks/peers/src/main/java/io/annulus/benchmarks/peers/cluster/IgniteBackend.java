package io.annulus.benchmarks.peers.cluster;

import io.annulus.benchmarks.cluster.Backend;
import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.Store;
import io.annulus.rig.process.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Function;
import org.apache.ignite.Ignite;
import org.apache.ignite.IgniteCache;
import org.apache.ignite.Ignition;
import org.apache.ignite.cache.CacheAtomicityMode;
import org.apache.ignite.cache.CacheMode;
import org.apache.ignite.cache.CacheWriteSynchronizationMode;
import org.apache.ignite.cluster.ClusterState;
import org.apache.ignite.configuration.CacheConfiguration;
import org.apache.ignite.configuration.DataRegionConfiguration;
import org.apache.ignite.configuration.DataStorageConfiguration;
import org.apache.ignite.configuration.IgniteConfiguration;
import org.apache.ignite.configuration.WALMode;
import org.apache.ignite.lang.IgniteFuture;
import org.apache.ignite.spi.communication.tcp.TcpCommunicationSpi;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;
import org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder;

/**
 * An embedded Ignite 2 cache with native persistence and a synced log. Ignite has no quorums, so a write waits for all three copies and
 * a read goes to the primary.
 */
public final class IgniteBackend implements Backend {

    private static final int DISCOVERY_PORT = 47500;
    private static final int COMMUNICATION_PORT = 47100;
    private static final String CACHE = "bench";

    /** Keys are passed as UUIDs, Ignite's built-in key type of 16 bytes. */
    private record CacheStore(IgniteCache<UUID, byte[]> cache) implements Store {

        @Override
        public void put(byte[] key, byte[] value, Callback callback) {
            cache.putAsync(uuid(key), value).listen(done -> report(done, none -> null, callback));
        }

        @Override
        public void get(byte[] key, Callback callback) {
            cache.getAsync(uuid(key)).listen(done -> report(done, value -> value, callback));
        }

        private static UUID uuid(byte[] key) {
            ByteBuffer bytes = ByteBuffer.wrap(key);
            return new UUID(bytes.getLong(), bytes.getLong());
        }

        private static <T> void report(IgniteFuture<T> done, Function<T, byte[]> toValue, Callback callback) {
            T result;
            try {
                result = done.get();
            } catch (RuntimeException e) {
                callback.onDone(null, e);
                return;
            }
            callback.onDone(toValue.apply(result), null);
        }
    }

    @Override
    public void startNode(ClusterSpec cluster, int number) {
        start(cluster, number);
    }

    @Override
    public Store connect(ClusterSpec cluster) throws IOException, InterruptedException {
        Ignite node = start(cluster, 1);
        Await.until(
                "all Ignite nodes have joined",
                Duration.ofMinutes(3),
                () -> node.cluster().forServers().nodes().size() == cluster.nodes());
        node.cluster().state(ClusterState.ACTIVE);
        return new CacheStore(node.cache(CACHE));
    }

    private static Ignite start(ClusterSpec cluster, int number) {
        System.setProperty("IGNITE_UPDATE_NOTIFIER", "false");
        System.setProperty("IGNITE_PERFORMANCE_SUGGESTIONS_DISABLED", "true");
        System.setProperty("IGNITE_NO_ASCII", "true");
        TcpDiscoveryVmIpFinder members = new TcpDiscoveryVmIpFinder().setAddresses(cluster.endpoints(DISCOVERY_PORT));
        return Ignition.start(new IgniteConfiguration()
                .setIgniteInstanceName("node" + number)
                .setConsistentId("node" + number)
                .setLocalHost(cluster.host(number))
                .setWorkDirectory(cluster.directory(number).resolve("work").toString())
                .setPeerClassLoadingEnabled(false)
                .setMetricsLogFrequency(0)
                .setConnectorConfiguration(null)
                .setClientConnectorConfiguration(null)
                .setDiscoverySpi(new TcpDiscoverySpi()
                        .setLocalPort(DISCOVERY_PORT)
                        .setLocalPortRange(0)
                        .setIpFinder(members))
                .setCommunicationSpi(new TcpCommunicationSpi()
                        .setLocalPort(COMMUNICATION_PORT)
                        .setLocalPortRange(0))
                .setDataStorageConfiguration(storage())
                .setCacheConfiguration(cache()));
    }

    private static DataStorageConfiguration storage() {
        DataRegionConfiguration region = new DataRegionConfiguration()
                .setInitialSize(256L << 20)
                .setMaxSize(1L << 30)
                .setPersistenceEnabled(true);
        return new DataStorageConfiguration()
                .setDefaultDataRegionConfiguration(region)
                .setWalMode(WALMode.FSYNC);
    }

    private static CacheConfiguration<UUID, byte[]> cache() {
        return new CacheConfiguration<UUID, byte[]>(CACHE)
                .setCacheMode(CacheMode.PARTITIONED)
                .setBackups(2)
                .setAtomicityMode(CacheAtomicityMode.ATOMIC)
                .setWriteSynchronizationMode(CacheWriteSynchronizationMode.FULL_SYNC)
                .setReadFromBackup(false);
    }
}
