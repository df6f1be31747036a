package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.Client;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.replication.node.load.LoadConfig;
import io.annulus.spi.message.BallotRequest;
import io.annulus.spi.message.ReadReply;
import io.annulus.spi.message.ReadRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** More work than a node can do, and work that comes too late. */
final class OverloadTest {

    private static final byte[] KEY = bytes("key");

    private static Cluster cluster(int maxInFlight) {
        LoadConfig load = new LoadConfig(maxInFlight, 16 << 20, 50, 5);
        return new Cluster(
                1, 3, Cluster.settings(KeyspaceMode.CAUSAL), Cluster.config(load, 10 << 20, 0, 1 << 20, 1 << 20));
    }

    @Test
    void operationsAreBoundedByTheirBytes() {
        Cluster cluster = cluster(1_000);
        Keyspace keyspace = cluster.owner(KEY, 0).keyspace();
        List<CompletionStage<WriteResult>> puts = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            puts.add(keyspace.put(bytes("key" + i), new byte[1 << 20]));
        }
        OverloadedException refusal = cluster.failure(OverloadedException.class, puts.get(15));
        assertEquals(Effect.NOT_APPLIED, refusal.effect());
        assertTrue(refusal.retryAfterMillis() >= 1);
        puts.subList(0, 15).forEach(cluster::await);
        cluster.await(keyspace.put(KEY, new byte[1 << 20]));
        cluster.settle();
    }

    @Test
    void largeRecordsThatWaitForSilentOwnersAreBounded() {
        Cluster cluster = cluster(1_000);
        Host host = cluster.owner(KEY, 0);
        cluster.await(host.keyspace().put(KEY, new byte[1 << 20]));
        cluster.settle();
        cluster.world.network().isolate(host.node);

        List<CompletionStage<ReadResult>> gets =
                Stream.generate(() -> host.keyspace().get(KEY)).limit(60).toList();
        cluster.runMillis(400);

        List<CompletionStage<ReadResult>> refused =
                gets.stream().filter(get -> get.toCompletableFuture().isDone()).toList();
        assertEquals(60 - 32, refused.size());
        refused.forEach(get -> cluster.failure(OverloadedException.class, get));
        cluster.world.network().heal();
        cluster.runMillis(10_000);
        assertEquals(1, cluster.await(host.keyspace().get(KEY)).values().size());
    }

    @Test
    void linearizableReadsBeyondTheMemoryForRepliesWaitForTheirTurn() {
        ReplicationConfig config = Cluster.config(new LoadConfig(1_000, 8 << 20, 50, 5), 10 << 20, 0, 1 << 20, 1 << 20);
        Cluster cluster = new Cluster(1, 3, KeyspaceSettings.ofLinearizable("ks", 3), config);
        cluster.settle();
        Host host = cluster.host(0);
        List<byte[]> keys =
                IntStream.range(0, 20).mapToObj(i -> bytes("key" + i)).toList();
        keys.forEach(key -> cluster.await(host.keyspace().put(key, new byte[1 << 20])));
        cluster.settle();
        int sent = host.messenger.sent(BallotRequest.class).size();

        keys.stream()
                .map(host.keyspace()::get)
                .toList()
                .forEach(get -> assertEquals(1, cluster.await(get).values().size()));

        Map<String, Long> requests = host.messenger.sent(BallotRequest.class).stream()
                .skip(sent)
                .collect(Collectors.groupingBy(request -> Cluster.text(request.key()), Collectors.counting()));
        assertTrue(requests.values().stream().anyMatch(count -> count > 3), "no read was repeated");
    }

    @Test
    void aBurstOfLargeLinearizableReadsIsServedOrRefusedAsOverload() {
        Cluster cluster = new Cluster(1, 3, KeyspaceSettings.ofLinearizable("ks", 3), Cluster.CONFIG);
        cluster.settle();
        List<byte[]> keys =
                IntStream.range(0, 48).mapToObj(i -> bytes("key" + i)).toList();
        keys.forEach(key -> cluster.await(cluster.host(1).keyspace().put(key, new byte[1 << 20])));
        Keyspace reader = cluster.host(0).keyspace();

        // The first burst is admitted, because the node has seen no large value yet.
        List<CompletionStage<ReadResult>> first = keys.stream().map(reader::get).toList();
        cluster.settle();
        List<CompletionStage<ReadResult>> second =
                keys.stream().map(reader::get).toList();

        List<CompletionStage<ReadResult>> refused = first.stream()
                .filter(get -> get.toCompletableFuture().isCompletedExceptionally())
                .toList();
        assertTrue(!refused.isEmpty() && refused.size() < keys.size(), refused.size() + " were refused");
        refused.forEach(get -> cluster.failure(OverloadedException.class, get));
        second.forEach(get -> assertEquals(1, cluster.await(get).values().size()));
        cluster.settle();
    }

    @Test
    void readsAfterLargeOnesTakeTheirTurn() {
        Cluster cluster = cluster(1_000);
        Keyspace keyspace = cluster.owner(KEY, 0).keyspace();
        cluster.await(keyspace.put(KEY, new byte[1 << 20]));
        for (int i = 0; i < 64; i++) {
            cluster.await(keyspace.get(KEY));
        }

        List<CompletionStage<ReadResult>> gets =
                Stream.generate(() -> keyspace.get(KEY)).limit(100).toList();

        gets.forEach(get -> assertEquals(1, cluster.await(get).values().size()));
    }

    @Test
    void aGreedyBundleLeavesRoomForOthers() {
        Cluster cluster = cluster(10);
        Host host = cluster.owner(KEY, 0);
        Keyspace other = host.replication.newHandle(host.keyspace(), new Client("com.acme.other", "1.0.0", 7));
        List<CompletionStage<WriteResult>> greedy = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            greedy.add(host.keyspace().put(bytes("key" + i), new byte[1 << 20]));
        }
        List<CompletionStage<WriteResult>> modest = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            modest.add(other.put(bytes("other" + i), new byte[1 << 20]));
        }
        modest.forEach(cluster::await);
        greedy.subList(0, 15).forEach(cluster::await);
        greedy.subList(15, 20).forEach(put -> cluster.failure(OverloadedException.class, put));
        cluster.settle();
    }

    @Test
    void whatWaitedForTheLoopTooLongIsNotBegun() {
        Cluster cluster = cluster(1_000);
        Host host = cluster.owner(KEY, 0);
        Keyspace keyspace = host.replication.newHandle(host.keyspace(), new Client("com.acme.late", "1.0.0", 7));
        host.node.pause(Duration.ofSeconds(2));
        CompletionStage<WriteResult> put =
                keyspace.put(KEY, bytes("a"), WriteOptions.defaults().withTimeoutMillis(500));
        assertEquals(
                Effect.NOT_APPLIED,
                cluster.failure(OverloadedException.class, put).effect());
        assertEquals(1, host.replication.annulus().clients().get(0).load().refused());
        cluster.settle();
        for (int i = 0; i < 3; i++) {
            assertEquals(List.of(), cluster.heldValues(cluster.owner(KEY, i), KEY));
        }
    }

    @Test
    void writesThatWaitForTheirTurnAreNotAppliedWhenTheirClientOrNodeCloses() {
        for (boolean isNodeClosed : List.of(false, true)) {
            Cluster cluster = cluster(1_000);
            Host host = cluster.owner(KEY, 0);
            Keyspace shop = host.replication.newHandle(host.keyspace(), new Client("com.acme.shop", "1.0.0", 7));
            cluster.owner(KEY, 1).node.pause(Duration.ofSeconds(3));
            WriteOptions all = WriteOptions.all().withTimeoutMillis(2_000);
            List<CompletionStage<WriteResult>> puts = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                puts.add(shop.put(bytes("key" + i), bytes("a"), all));
            }
            cluster.await(host.keyspace().put(KEY, bytes("of another client")));
            if (isNodeClosed) {
                host.node.run(host.replication::close);
                cluster.believe(host, MemberStatus.DOWN);
            } else {
                host.replication.closeHandle(shop);
            }
            puts.subList(0, 128).forEach(put -> cluster.failure(OutcomeUnknownException.class, put));
            puts.subList(128, 300).forEach(put -> cluster.failure(StoreClosedException.class, put));
            cluster.settle();
            assertEquals(List.of(), cluster.heldValues(host, bytes("key128")));
        }
    }

    @Test
    void aReplicaDropsRequestsThatNobodyWaitsFor() {
        Cluster cluster = cluster(1_000);
        Host replica = cluster.owner(KEY, 1);
        Keyspace keyspace = cluster.owner(KEY, 0).keyspace();
        cluster.await(keyspace.get(KEY, ReadOptions.all()));
        int replies = replica.messenger.sent(ReadReply.class).size();
        replica.node.pause(Duration.ofSeconds(1));
        cluster.failure(
                UnavailableException.class, keyspace.get(KEY, ReadOptions.all().withTimeoutMillis(300)));
        cluster.runMillis(2_000);
        assertEquals(replies, replica.messenger.sent(ReadReply.class).size());
        cluster.await(keyspace.get(KEY, ReadOptions.all()));
        cluster.settle();
    }

    @Test
    void readsOfAHotKeyThatWaitTogetherAreOne() {
        Cluster cluster = cluster(1_000);
        Host host = cluster.owner(KEY, 0);
        cluster.await(host.keyspace().put(KEY, bytes("a")));
        host.node.pause(Duration.ofMillis(100));
        List<CompletionStage<ReadResult>> reads = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            reads.add(host.keyspace().get(KEY));
        }
        List<byte[]> values = reads.stream()
                .map(read -> cluster.await(read).value().orElseThrow())
                .toList();
        int sent = host.messenger.sent(ReadRequest.class).size();
        assertTrue(sent < 25, sent + " requests");
        assertNotSame(values.get(98), values.get(99), "each consumer owns what it got");
        cluster.settle();
    }

    @Test
    void aReadSharesNoneThatWasSentBefore() {
        Cluster cluster = cluster(1_000);
        Host host = cluster.owner(KEY, 0);
        for (int i = 0; i < 20; i++) {
            cluster.await(host.keyspace().get(KEY));
        }
        int before = host.messenger.sent(ReadRequest.class).size();
        CompletionStage<ReadResult> first = host.keyspace().get(KEY);
        cluster.world.runFor(Duration.ofNanos(50_000));
        assertEquals(before + 1, host.messenger.sent(ReadRequest.class).size(), "the first is under way");
        cluster.await(host.keyspace().get(KEY));
        cluster.await(first);
        assertTrue(host.messenger.sent(ReadRequest.class).size() >= before + 2);
        cluster.settle();
    }
}
