package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static io.annulus.replication.Cluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.ClientLimits;
import io.annulus.api.Context;
import io.annulus.api.Guarantee;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.KeyspaceStorage;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.Session;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.internal.session.SessionLog;
import io.annulus.replication.admin.StoreAnnulus;
import io.annulus.spi.directory.DirectoryCheck;
import io.annulus.spi.message.WriteRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Simulated time passes only when a test lets it, so a stage that is done on return did not use the event loop. */
class LocalReadsTest {

    private static final byte[] KEY = bytes("key");
    private static final String NAME = MemoryTables.KEYSPACE;
    private static final Client SHOP = new Client("com.acme.shop", "3.0.0", 88);

    private final Cluster cluster = clusterOf(4, 2);
    private final Host host = cluster.owner(KEY, 0);
    private final Keyspace keyspace = host.keyspace();

    @BeforeEach
    void storeAValueAndTakeALease() {
        cluster.await(keyspace.put(KEY, bytes("a"), WriteOptions.all()));
        throughLoop(keyspace, ReadOptions.one());
        assertTrue(get(keyspace, ReadOptions.one()).isDone());
    }

    @Test
    void theResultIsThatOfTheLoop() {
        cluster.runMillis(60);
        ReadResult slow = throughLoop(keyspace, ReadOptions.one());
        ReadResult fast = atOnce(keyspace, ReadOptions.one());
        assertEquals(slow.receipt(), fast.receipt());
        assertEquals(slow.context(), fast.context());
        assertEquals("a", text(fast.values().get(0)));
    }

    @Test
    void everyKeyGetsTheReceiptOfItsOwnOwners() {
        int local = 0;
        for (int i = 0; i < 1_500; i++) {
            byte[] key = bytes("key " + i);
            CompletableFuture<ReadResult> read =
                    keyspace.get(key, ReadOptions.one()).toCompletableFuture();
            if (read.isDone()) {
                local++;
                List<String> owners = Stream.of(0, 1, 2)
                        .map(position -> cluster.owner(key, position)
                                .membership
                                .self()
                                .node()
                                .name())
                        .toList();
                assertEquals(
                        owners,
                        cluster.await(read).receipt().replicas().stream()
                                .map(ReplicaAnswer::node)
                                .toList());
            }
            cluster.await(read);
        }
        assertTrue(local > 500, local + " reads were local");
    }

    @Test
    void otherLevelsAndMissesUseTheLoop() {
        Stream.of(ReadOptions.defaults(), ReadOptions.quorum(), ReadOptions.all(), ReadOptions.atomic())
                .forEach(level -> throughLoop(keyspace, level));
        atOnce(keyspace, ReadOptions.one());
        host.memory.misses = true;
        assertEquals(1, throughLoop(keyspace, ReadOptions.one()).values().size());
    }

    @Test
    void aNodeThatDoesNotOwnTheKeyUsesTheLoop() {
        assertAlwaysThroughLoop(cluster.owner(KEY, 3).keyspace());
    }

    @Test
    void anAmnesiacUsesTheLoop() {
        host.node.run(() -> host.rings.stand(Standing.AMNESIAC));
        cluster.runMillis(1);
        assertAlwaysThroughLoop(keyspace);
    }

    @Test
    void aRingChangeDuringTheReadDiscardsIt() {
        host.memory.duringRead = () -> host.rings.stand(Standing.CONFLICT);
        cluster.failure(StoreClosedException.class, get(keyspace, ReadOptions.one()));
    }

    @Test
    void aNodeWithAnOutdatedRingGetsNoLease() {
        host.membership.current = false;
        cluster.runMillis(60);
        assertAlwaysThroughLoop(keyspace);
    }

    @Test
    void aNodeThatChecksItsDirectoryGetsNoLease() {
        host.rings.check = new DirectoryCheck() {
            @Override
            public boolean whenChecked(Runnable task) {
                host.node.loop().schedule(1_000_000, task);
                return true;
            }

            @Override
            public boolean isChecking() {
                return true;
            }

            @Override
            public boolean noteWrite() {
                return true;
            }
        };
        cluster.runMillis(60);
        assertAlwaysThroughLoop(keyspace);
    }

    @Test
    void aRangeInDoubtUsesTheLoop() {
        host.node.run(() ->
                host.node.storage().integrity().doubts().add(new KeyspaceRange(NAME, Token.of(KEY), Token.of(KEY))));
        cluster.runMillis(60);
        assertAlwaysThroughLoop(keyspace);
    }

    @Test
    void anOverlapIsClaimedWithoutTheLoopOnlyByASoleMember() {
        for (int size : new int[] {1, 3}) {
            Cluster other = clusterOf(size, 3);
            Keyspace handle = other.host(0).keyspace();
            other.await(get(handle, ReadOptions.one()));
            CompletableFuture<ReadResult> read = get(handle, ReadOptions.one());
            assertEquals(size == 1, read.isDone());
            assertEquals(
                    Guarantee.OVERLAP,
                    assertInstanceOf(ReadResult.Absent.class, other.await(read))
                            .receipt()
                            .guarantee());
        }
    }

    @Test
    void aQuorumReadOfASoleMemberUsesTheLoop() {
        Cluster sole = clusterOf(1, 2);
        Keyspace handle = sole.host(0).keyspace();
        sole.await(get(handle, ReadOptions.one()));

        assertFalse(get(handle, ReadOptions.quorum()).isDone());
    }

    @Test
    void aValueNearItsExpiryUsesTheLoop() {
        Context seen = atOnce(keyspace, ReadOptions.one()).context();
        cluster.await(keyspace.put(
                KEY, bytes("b"), WriteOptions.all().withContext(seen).withTtlMillis(2_000)));
        cluster.await(get(keyspace, ReadOptions.one()));
        assertEquals("b", text(atOnce(keyspace, ReadOptions.one()).values().get(0)));
        cluster.runMillis(1_500);
        assertAlwaysThroughLoop(keyspace);
        cluster.runMillis(500);
        assertInstanceOf(ReadResult.Tombstone.class, throughLoop(keyspace, ReadOptions.one()));
    }

    @Test
    void theLoopSeesATimestampBeforeItIsReturnedWithoutIt() {
        cluster.runMillis(60);
        throughLoop(keyspace, ReadOptions.one());
        cluster.runMillis(2);
        cluster.await(cluster.owner(KEY, 1)
                .keyspace()
                .put(KEY, bytes("b"), WriteOptions.all().withContext(Context.NONE)));
        throughLoop(keyspace, ReadOptions.one());
        assertEquals(2, atOnce(keyspace, ReadOptions.one()).values().size());
    }

    @Test
    void aSessionRecordsTheReadAndNeverGoesBack() {
        Session session = Session.begin();
        atOnce(keyspace, ReadOptions.one().withSession(session));
        assertEquals(1, SessionLog.of(session).floors().size());
        cluster.world.network().deliverOnly((from, message) -> !(message instanceof WriteRequest));
        cluster.await(cluster.owner(KEY, 1)
                .keyspace()
                .put(
                        KEY,
                        bytes("b"),
                        WriteOptions.acks(1).withContext(Context.NONE).withSession(session)));
        cluster.await(get(keyspace, ReadOptions.one()));
        assertEquals(1, atOnce(keyspace, ReadOptions.one()).values().size());
        assertEquals(
                2,
                throughLoop(keyspace, ReadOptions.one().withSession(session))
                        .values()
                        .size());
    }

    @Test
    void readsAreCountedForTheKeyspaceAndTheClient() {
        Keyspace shop = host.replication.newHandle(keyspace, SHOP);
        for (int i = 0; i < 5; i++) {
            atOnce(shop, ReadOptions.one());
        }
        cluster.runMillis(StoreAnnulus.STATUS_MILLIS);
        Annulus annulus = host.replication.annulus();
        assertEquals(7, gets(annulus.operations()));
        assertEquals(7, annulus.status().load().reads());
        assertEquals(5, gets(annulus.clients().get(0).operations()));
        assertEquals(5, annulus.clients().get(0).load().read());
    }

    @Test
    void aClientsLimitsApply() {
        Keyspace shop = host.replication.newHandle(keyspace, SHOP);
        host.replication.limit(SHOP.name(), new ClientLimits(0, 0, 1));
        throughLoop(shop, ReadOptions.one());
        cluster.failure(OverloadedException.class, get(shop, ReadOptions.one()));
    }

    @Test
    void aClosedHandleIsRefused() {
        Keyspace shop = host.replication.newHandle(keyspace, SHOP);
        host.replication.closeHandle(shop);
        cluster.failure(StoreClosedException.class, get(shop, ReadOptions.one()));
    }

    @Test
    void aDrainedNodeRefuses() {
        host.replication.annulus().drain(1_000);
        cluster.runMillis(1);
        cluster.failure(StoreClosedException.class, get(host.replication.newHandle(keyspace, SHOP), ReadOptions.one()));
    }

    @Test
    void aKeyspaceWhoseFileIsClosedIsStillRead() {
        cluster.await(host.replication.closeKeyspace(NAME));
        assertTrue(cluster.await(get(keyspace, ReadOptions.one())).value().isPresent());
    }

    @Test
    void aClosedNodeRefuses() {
        host.node.run(host.replication::close);
        cluster.runMillis(1);
        cluster.failure(StoreClosedException.class, get(keyspace, ReadOptions.one()));
    }

    @Test
    void readsChainedInCallbacksDoNotOverflowTheStack() {
        assertEquals(0, cluster.await(chain(20_000)));
    }

    private CompletionStage<Integer> chain(int reads) {
        CompletableFuture<Integer> done = new CompletableFuture<>();
        next(reads, done);
        return done;
    }

    private void next(int left, CompletableFuture<Integer> done) {
        if (left == 0) {
            done.complete(left);
        } else {
            keyspace.get(KEY, ReadOptions.one()).thenRun(() -> next(left - 1, done));
        }
    }

    private static Cluster clusterOf(int size, int writes) {
        KeyspaceSettings settings = new KeyspaceSettings(
                NAME, KeyspaceMode.CAUSAL, 3, 2, writes, false, 1_000, 1 << 20, 8, KeyspaceStorage.DEFAULT);
        return new Cluster(1, size, settings, Cluster.CONFIG);
    }

    private static long gets(List<OperationFigures> figures) {
        return figures.stream()
                .filter(each -> each.operation() == Operation.GET)
                .mapToLong(each -> each.succeeded().count())
                .sum();
    }

    private static CompletableFuture<ReadResult> get(Keyspace handle, ReadOptions options) {
        return handle.get(KEY, options).toCompletableFuture();
    }

    private ReadResult atOnce(Keyspace handle, ReadOptions options) {
        CompletableFuture<ReadResult> read = get(handle, options);
        assertTrue(read.isDone());
        return cluster.await(read);
    }

    private ReadResult throughLoop(Keyspace handle, ReadOptions options) {
        CompletableFuture<ReadResult> read = get(handle, options);
        assertFalse(read.isDone());
        return cluster.await(read);
    }

    /** The first read would grant the lease for the second. */
    private void assertAlwaysThroughLoop(Keyspace handle) {
        throughLoop(handle, ReadOptions.one());
        throughLoop(handle, ReadOptions.one());
    }
}
