package io.annulus.itests.frameworks;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.lock.Locks;
import io.annulus.api.map.Codecs;
import io.annulus.rig.load.ClosedLoop;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.JavaCommand;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.NodeProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Lock and unlock without contention, beside Hazelcast's {@code IMap.lock}. Both keep three copies and wait for two, as in the cluster benchmark.
 * Two bare conditional writes show the least that a synced lock can cost. Three JVMs each run a member of both products, and the first makes the calls.
 */
class LockRateBenchmark {
    private static final int TURN_MILLIS = Integer.getInteger("annulus.turn.millis", 2_000);
    private static final int TURNS = 3;
    private static final int NAMES_PER_THREAD = 64;

    @Test
    void compare() throws Exception {
        List<String> options = new ArrayList<>(
                JavaCommand.opens("java.base/java.lang", "java.base/sun.nio.ch", "java.base/jdk.internal.ref"));
        options.addAll(List.of("-Xms1g", "-Xmx1g", "-XX:+UseParallelGC", "-Dannulus.turn.millis=" + TURN_MILLIS));
        try (LocalCluster members = LocalCluster.inTarget(3)
                .withKeyspace("locks", "linearizable")
                .withProgram(getClass(), options)
                .spawn()) {
            ChildProcess first = members.node(0).process();
            first.request("measure");
            first.awaitReply(Duration.ofMillis(100L * TURN_MILLIS).plusMinutes(1));
            first.output().lines().filter(line -> line.startsWith("rate")).forEach(System.out::println);
        }
    }

    /** Hazelcast takes the TCP port with the number of our UDP port. */
    public static void main(String[] settings) {
        NodeProgram.run(settings, node -> {
            HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(
                    hazelcastConfig(NodeProgram.config(List.of(settings)).node()));
            return request -> {
                node.awaitMembersUp(3, 60);
                Await.until(
                        "Hazelcast has three members",
                        () -> hazelcast.getCluster().getMembers().size() == 3);
                takeTurns(node.keyspace("locks"), hazelcast.getMap("locks"));
                return "done";
            };
        });
    }

    private static void takeTurns(Keyspace keyspace, IMap<String, String> map) throws InterruptedException {
        Locks locks = new Locks(keyspace, "first", Duration.ofSeconds(10));
        Consumer<String> bare = name -> {
            byte[] key = Codecs.STRING.encode(name);
            keyspace.putIfAbsent(key, key).toCompletableFuture().join();
            keyspace.deleteIf(key, Expected.value(key)).toCompletableFuture().join();
        };
        Consumer<String> ours = name -> {
            Lock lock = locks.get(name);
            lock.lock();
            lock.unlock();
        };
        Consumer<String> theirs = name -> {
            map.lock(name);
            map.unlock(name);
        };
        rate(bare, 64, 5 * TURN_MILLIS);
        rate(ours, 64, 20 * TURN_MILLIS);
        rate(theirs, 64, 12 * TURN_MILLIS);
        for (int threads : List.of(64, 1)) {
            for (int turn = 0; turn < TURNS; turn++) {
                double annulus = rate(ours, threads, TURN_MILLIS);
                double hazelcast = rate(theirs, threads, TURN_MILLIS);
                System.out.printf(
                        Locale.ROOT,
                        "rate with %d threads: Annulus %.0f/s, Hazelcast %.0f/s, ratio %.2f; two conditional writes %.0f/s%n",
                        threads,
                        annulus,
                        hazelcast,
                        annulus / hazelcast,
                        rate(bare, threads, TURN_MILLIS));
            }
        }
    }

    private static double rate(Consumer<String> lockAndUnlock, int threads, long millis) throws InterruptedException {
        int[] counts = new int[threads];
        return ClosedLoop.rate(threads, Await.NEW_THREAD, millis, thread -> {
            lockAndUnlock.accept(thread + "-" + counts[thread]++ % NAMES_PER_THREAD);
            return CompletableFuture.completedStage(true);
        });
    }

    private static Config hazelcastConfig(NodeSettings node) {
        Config config = new Config()
                .setClusterName("annulus-locks")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.wait.seconds.before.join", "0")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.local.localAddress", "127.0.0.1");
        JoinConfig join = config.getNetworkConfig()
                .setPort(node.endpoint().port())
                .setPortAutoIncrement(false)
                .getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig()
                .setEnabled(true)
                .setMembers(node.seeds().stream().map(String::valueOf).toList());
        config.getMapConfig("locks").setBackupCount(1).setAsyncBackupCount(1);
        return config;
    }
}
