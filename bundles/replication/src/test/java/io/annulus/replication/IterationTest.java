package io.annulus.replication;

import static io.annulus.replication.Cluster.FORMAT;
import static io.annulus.replication.Cluster.bytes;
import static io.annulus.replication.Cluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.Token;
import io.annulus.api.version.Dot;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.version.Stamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Iteration over replicas that differ, fail or move. */
class IterationTest {
    private static final byte[] KEY = bytes("key");
    private Cluster cluster;

    @Test
    void keysThatOnlySomeOwnersHoldComeOnceAndInOrder() {
        start(LoneNode.CAUSAL);
        List<byte[]> keys = PurgeFixture.keys(5, 12);
        for (int i = 0; i < keys.size(); i++) {
            store(
                    i % 3,
                    keys.get(i),
                    FORMAT.delta(
                            new byte[0],
                            new Stamp(new Dot(7, 1), LoneNode.START << 16, 0),
                            Optional.of(new byte[300_000])));
        }
        assertTrue(cluster.await(keyspace().iterate(Cursor.start(), ReadOptions.all()))
                        .items()
                        .size()
                < keys.size());
        assertEquals(
                keys.stream().map(Token::of).sorted().toList(),
                all(Cursor.start(), ReadOptions.all()).stream()
                        .map(item -> Token.of(item.key()))
                        .toList());
    }

    @Test
    void ownerThatMissedADeleteDoesNotBringTheKeyBack() {
        start(LoneNode.CAUSAL);
        put(KEY);
        byte[] old = cluster.held(cluster.host(0), KEY).orElseThrow();
        cluster.await(keyspace()
                .delete(
                        KEY,
                        WriteOptions.all()
                                .withContext(cluster.await(keyspace().get(KEY)).context())));
        store(0, KEY, old);
        assertEquals(List.of(), values(Cursor.start()));
    }

    @Test
    void slicesDivideTheKeysAndKeysOnlyCarriesNoValues() {
        start(LoneNode.CAUSAL);
        List.of(0, 31, 32).forEach(arc -> put(PurgeFixture.keys(arc, 1).get(0)));
        assertEquals(List.of("a", "a"), values(Cursor.slice(0, 2)));
        assertEquals(List.of(""), values(Cursor.slice(1, 2).keysOnly()));
    }

    @Test
    void aClientsIterationDoesNotWaitForTheBudgetOfBackgroundWork() {
        cluster = Cluster.current(3);
        put(KEY);
        for (SimulatedNode node : cluster.nodes) {
            node.run(() -> node.loop().background().spend(Budget.Job.SCANS, 100 << 20));
        }

        CompletionStage<Chunk<Item>> page = keyspace().iterate(Cursor.start(), ReadOptions.all());
        cluster.runMillis(100);

        assertTrue(page.toCompletableFuture().isDone());
        assertEquals(1, cluster.await(page).items().size());
    }

    @Test
    void silentOwnerIsReplacedButAMissingQuorumFails() {
        start(LoneNode.CAUSAL);
        put(KEY);
        cluster.nodes.get(1).crash();
        assertEquals(List.of("a"), values(Cursor.start()));
        cluster.nodes.get(2).crash();
        assertEquals(
                2,
                cluster.failure(UnavailableException.class, keyspace().iterate(Cursor.start(), ReadOptions.quorum()))
                        .receipt()
                        .required());
    }

    @Test
    void pageContinuesUnderANewRing() {
        start(LoneNode.CAUSAL);
        List.of(0, 63).forEach(arc -> put(PurgeFixture.keys(arc, 1).get(0)));
        cluster.world.after(
                Duration.ofMillis(10), () -> cluster.adopt(cluster.ringOf(0).next()));
        assertEquals(
                List.of(1L, 2L),
                all(Cursor.start(), ReadOptions.quorum()).stream()
                        .map(item -> item.result().receipt().ringEpoch())
                        .toList());
    }

    @Test
    void valueOfAMinorityIsDecidedBeforeItIsListed() {
        start(LoneNode.LINEARIZABLE);
        store(0, KEY, FORMAT.encode(ConsensusFixture.accepted(4, "a")));
        cluster.believe(cluster.host(2), MemberStatus.DOWN);
        assertEquals(List.of("a"), values(Cursor.start()));
        assertEquals(List.of("a"), cluster.heldValues(cluster.host(1), KEY));
    }

    @Test
    void lostArcsAreNotListed() {
        start(LoneNode.LINEARIZABLE);
        cluster.adopt(cluster.ringOf(0).next().agreeing(ConsensusFixture.allLost()));
        assertTrue(cluster.failure(UnavailableException.class, keyspace().iterate(Cursor.start(), ReadOptions.quorum()))
                .getMessage()
                .contains("in doubt"));
    }

    private void start(KeyspaceSettings settings) {
        cluster = new Cluster(1, 3, settings, Cluster.CONFIG);
    }

    private Keyspace keyspace() {
        return cluster.host(0).keyspace();
    }

    private void put(byte[] key) {
        cluster.await(keyspace().put(key, bytes("a"), WriteOptions.all()));
    }

    private void store(int node, byte[] key, byte[] record) {
        cluster.nodes.get(node).disk().overwrite("ks", Token.of(key), key, record);
    }

    private List<String> values(Cursor from) {
        return all(from, ReadOptions.quorum()).stream()
                .map(item -> text(item.result().value().orElseThrow()))
                .toList();
    }

    private List<Item> all(Cursor from, ReadOptions options) {
        Chunk<Item> page = cluster.await(keyspace().iterate(from, options));
        List<Item> items = new ArrayList<>(page.items());
        page.next().ifPresent(next -> items.addAll(all(Cursor.parse(next.toString()), options)));
        return items;
    }
}
