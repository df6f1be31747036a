package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static io.annulus.replication.Cluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Client;
import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.KeyspaceStorage;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.storage.Compression;
import io.annulus.api.storage.Durability;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What the consumer sees. */
final class StoreKeyspaceTest {

    private static final byte[] KEY = bytes("key");

    private final Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
    private final Keyspace keyspace = cluster.owner(KEY, 0).keyspace();

    @Test
    void badKeysAreNamed() {
        refused("key has 0 bytes, but must have 1 to 1024. Use a longer", () -> keyspace.get(new byte[0]));
        refused("key has 1025 bytes", () -> keyspace.put(new byte[1025], KEY));
        refused("key has 1025 bytes", () -> keyspace.delete(new byte[1025], WriteOptions.defaults()));
        refused("key has 0 bytes", () -> keyspace.update(new byte[0], values -> Optional.empty()));
        refused("key has 0 bytes", () -> cluster.host(0).replication.annulus().endpoints("ks", new byte[0], 10));
    }

    @Test
    void badOptionsAreNamedWithTheMend() {
        refused(
                "R = 4 exceeds the replication factor N = 3 of keyspace 'ks'. Request 1 to 3",
                () -> keyspace.get(KEY, ReadOptions.of(4)));
        refused(
                "W = 4 exceeds the replication factor N = 3 of keyspace 'ks'. Request 1 to 3",
                () -> put(WriteOptions.acks(4)));
        refused("malformed", () -> put(WriteOptions.replacing(Context.of(new byte[] {9, 9}))));
        Context seen = cluster.await(put(WriteOptions.defaults())).context();
        refused(
                "specify 5 ms. Remove the TTL",
                () -> keyspace.delete(KEY, WriteOptions.replacing(seen).withTtlMillis(5)));
        refused(
                "Remove the context from the write options",
                () -> keyspace.update(
                        KEY, values -> Optional.empty(), ReadOptions.defaults(), WriteOptions.replacing(seen)));
        refused(
                "Keyspace 'other' does not exist. This node serves [ks]",
                () -> cluster.host(0).replication.annulus().endpoints("other", KEY, 10));
        refused(
                "Timeout of 0 ms is out of range (1 to 600000)",
                () -> cluster.host(0).replication.annulus().endpoints("ks", KEY, 0));
    }

    @Test
    void valueThatIsTooLargeNamesTheLimitAndItsKey() {
        LimitExceededException failure =
                cluster.failure(LimitExceededException.class, keyspace.put(KEY, new byte[(1 << 20) + 1]));
        assertTrue(failure.getMessage().contains("value of 1048577 bytes exceeds the limit of 1048576"));
        assertTrue(failure.getMessage().contains("maxValueBytes in annulus.keyspace-ks.cfg"));
    }

    @Test
    void moreReplicasThanMembersIsUnavailable() {
        Cluster two = Cluster.of(2, KeyspaceMode.CAUSAL);
        WriteResult result = two.await(two.host(0).keyspace().put(KEY, bytes("a")));
        assertEquals(2, result.receipt().copies());
        two.failure(UnavailableException.class, two.host(0).keyspace().put(KEY, bytes("a"), WriteOptions.acks(3)));
        two.failure(UnavailableException.class, two.host(0).keyspace().get(KEY, ReadOptions.of(3)));
        two.settle();
    }

    @Test
    void updateMergesSiblings() {
        cluster.await(keyspace.put(KEY, bytes("a"), Cluster.BLIND));
        cluster.await(keyspace.put(KEY, bytes("b"), Cluster.BLIND));
        WriteResult result = cluster.await(keyspace.update(KEY, values -> Optional.of(joined(values))));
        assertEquals(1, result.siblings());
        assertEquals(List.of("ab"), cluster.heldValues(cluster.owner(KEY, 0), KEY));
        cluster.settle();
    }

    @Test
    void updateToNothingDeletes() {
        cluster.await(keyspace.put(KEY, bytes("a")));
        cluster.await(keyspace.update(
                KEY,
                values -> Optional.empty(),
                ReadOptions.defaults(),
                WriteOptions.defaults().withTtlMillis(1_000)));
        assertInstanceOf(ReadResult.Tombstone.class, cluster.await(keyspace.get(KEY)));
        cluster.settle();
    }

    @Test
    void updateFailsWithTheErrorItself() {
        cluster.believe(cluster.owner(KEY, 1), MemberStatus.DOWN);
        cluster.believe(cluster.owner(KEY, 2), MemberStatus.DOWN);
        cluster.failure(UnavailableException.class, keyspace.update(KEY, values -> Optional.of(KEY)));
        cluster.believe(cluster.owner(KEY, 1), MemberStatus.UP);
        cluster.failure(ArithmeticException.class, keyspace.update(KEY, values -> {
            throw new ArithmeticException("the consumer's own");
        }));
        cluster.settle();
    }

    @Test
    void nodeWithoutAUsableRingServesNothing() {
        cluster.owner(KEY, 0).rings.stand(Standing.CONFLICT);
        cluster.failure(StoreClosedException.class, keyspace.get(KEY));
        cluster.failure(StoreClosedException.class, keyspace.put(KEY, bytes("a")));
        assertEquals(false, cluster.owner(KEY, 0).replication.annulus().status().serving());
        cluster.settle();
    }

    /** The coordinator has the latest ring, so no later one would make it ask again. */
    @Test
    void ownersThatBrieflyLackAUsableRingAreAskedAgain() {
        cluster.await(keyspace.put(KEY, bytes("a")));
        List<Supplier<CompletionStage<?>>> calls =
                List.of(() -> keyspace.get(KEY), () -> put(WriteOptions.replacing(Context.NONE)));

        for (Supplier<CompletionStage<?>> call : calls) {
            List.of(1, 2).forEach(index -> cluster.owner(KEY, index).rings.stand(Standing.CONFLICT));
            CompletableFuture<?> result = call.get().toCompletableFuture();
            cluster.runMillis(250);
            assertFalse(result.isDone());

            List.of(1, 2).forEach(index -> cluster.owner(KEY, index).rings.stand(Standing.OWNER));
            cluster.runMillis(150);

            assertTrue(result.isDone() && !result.isCompletedExceptionally(), result::toString);
        }
    }

    @Test
    void aTwinIsRefusedAndAHandleOutlastsItsFile() {
        Host host = cluster.owner(KEY, 0);
        cluster.failure(
                IllegalArgumentException.class, Host.open(host.replication, Host.definition(cluster.settings, "", "")));
        cluster.await(host.replication.closeKeyspace("ks"));
        cluster.await(keyspace.put(KEY, KEY));
        assertEquals(List.of(cluster.settings), host.replication.annulus().keyspaces());
        cluster.await(Host.open(host.replication, Host.definition(cluster.settings, "", "")));
        assertTrue(host.replication.annulus().keyspace("ks").isPresent());
        cluster.settle();
    }

    /** Its table exists without a record of settings, as one of the first release does, which had R = 2. */
    @Test
    void theFirstFileOfAKeyspaceFromTheRingGetsTodaysDefaults() {
        cluster.await(Host.open(
                cluster.host(0).replication,
                Host.definition(KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 5), "", "")));
        cluster.runMillis(5_000);
        Replication later = cluster.host(1).replication;
        assertEquals("the ring", later.annulus().keyspaceSources().get("orders"));

        KeyspaceDefinition file = cluster.await(Host.configure(
                later, "orders", Values.defaults(KeyspaceKeys.FILE, "orders").with(KeyspaceKeys.COPIES, "5")));

        assertEquals(3, file.settings().reads());
        assertEquals(List.of(), file.notices());
    }

    @Test
    void handlesAndWritesGoOnWhileAKeyspaceIsRetuned() {
        Replication replication = cluster.owner(KEY, 0).replication;
        Keyspace handle = replication.newHandle(keyspace, new Client("shop", "1.0.0", 7));
        KeyspaceSettings tuned = cluster.settings.with(new KeyspaceStorage(Durability.SYNCED, Compression.ZSTD, 16, 4));
        CompletionStage<?> underWay = handle.put(KEY, KEY);

        assertTrue(retune(Host.definition(tuned, "", "a file")));

        cluster.await(underWay);
        assertTrue(cluster.await(handle.get(KEY)).value().isPresent());
        assertEquals(tuned, handle.settings());
        assertEquals(List.of(tuned), replication.annulus().keyspaces());
        assertEquals("a file", replication.annulus().keyspaceSources().get("ks"));
    }

    @Test
    void aWatchGoesOnThroughAChangeOfDurability() {
        List<Integer> seen = new ArrayList<>();
        keyspace.watch(KEY, (key, now) -> seen.add(now.values().size()));
        cluster.runMillis(100);

        assertTrue(retune(Host.definition(cluster.settings.with(Durability.MEMORY), "", "")));
        cluster.await(keyspace.put(KEY, KEY));
        cluster.runMillis(1_000);

        assertEquals(Durability.MEMORY, keyspace.settings().durability());
        assertEquals(List.of(0, 1), seen);
    }

    @Test
    void anotherModeOrAClosedKeyspaceIsNotRetuned() {
        KeyspaceSettings settings = cluster.settings;
        assertFalse(retune(Host.definition(KeyspaceSettings.ofLinearizable("ks", 3), "", "")));
        assertEquals(settings, keyspace.settings());

        cluster.await(cluster.owner(KEY, 0).replication.closeKeyspace("ks"));
        assertFalse(retune(Host.definition(settings, "", "")));
    }

    private boolean retune(KeyspaceDefinition next) {
        return cluster.await(cluster.owner(KEY, 0).replication.retuneKeyspace(keyspace, next));
    }

    /** Records of one mode are no records of the other. */
    @Test
    void modeOfAKeyspaceStays() {
        Cluster cluster = Cluster.of(1, KeyspaceMode.CAUSAL);
        Host host = cluster.owner(KEY, 0);
        KeyspaceSettings causal = KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 3);
        KeyspaceSettings latest = KeyspaceSettings.of("orders", KeyspaceMode.LAST_WRITE_WINS, 3);
        cluster.await(Host.open(host.replication, Host.definition(causal, "", "bundle shop 1.0.0")));
        assertEquals(
                "bundle shop 1.0.0",
                host.replication.annulus().keyspaceSources().get("orders"));
        cluster.await(host.replication.closeKeyspace("orders"));

        host.node.crash();
        host.node.restart();
        cluster.runMillis(5);
        Host restarted = cluster.owner(KEY, 0);
        String refusal = cluster.failure(
                        IllegalArgumentException.class,
                        Host.open(restarted.replication, Host.definition(latest, "", "annulus.keyspace-orders.cfg")))
                .getMessage();

        assertEquals(
                "Keyspace 'orders' cannot change to mode last-write-wins as requested by annulus.keyspace-orders.cfg:"
                        + " it was created as causal by bundle shop 1.0.0. Its data is unchanged."
                        + " Set mode = causal, or use another keyspace name.",
                refusal);
        cluster.await(Host.open(restarted.replication, Host.definition(causal, "", "annulus.keyspace-orders.cfg")));
        cluster.settle();
    }

    /** As by a file that is copied from another one, and edited then. */
    @Test
    void aNewKeyspaceMayBeOfAnotherModeUntilThereIsARecord() {
        Cluster cluster = Cluster.of(1, KeyspaceMode.CAUSAL);
        cluster.isCopy = true;
        Host host = cluster.owner(KEY, 0);
        KeyspaceSettings causal = KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 1);
        KeyspaceSettings latest = KeyspaceSettings.of("orders", KeyspaceMode.LAST_WRITE_WINS, 1);
        cluster.await(Host.open(host.replication, Host.definition(causal, "", "")));
        cluster.await(host.replication.closeKeyspace("orders"));
        Keyspace orders = cluster.await(Host.open(host.replication, Host.definition(latest, "", "")));
        assertEquals(KeyspaceMode.LAST_WRITE_WINS, orders.settings().mode());
        cluster.await(orders.put(KEY, bytes("a")));
        cluster.await(host.replication.closeKeyspace("orders"));
        cluster.failure(StoreClosedException.class, orders.get(KEY, ReadOptions.one()));
        cluster.failure(IllegalArgumentException.class, Host.open(host.replication, Host.definition(causal, "", "")));
    }

    @Test
    void aFullQueueOfTheLoopRefusesCommandsButNoAdmittedCall() {
        Host host = cluster.owner(KEY, 0);
        host.node.loop().limitOutsideTasks(0);
        cluster.failure(OverloadedException.class, host.replication.annulus().opinions(100));
        cluster.await(keyspace.get(KEY));
        cluster.settle();
    }

    private CompletionStage<WriteResult> put(WriteOptions options) {
        return keyspace.put(KEY, bytes("a"), options);
    }

    private static byte[] joined(List<byte[]> values) {
        return bytes(String.join("", values.stream().map(Cluster::text).sorted().toList()));
    }

    private static void refused(String message, Executable call) {
        String text = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(text.contains(message), text);
    }
}
