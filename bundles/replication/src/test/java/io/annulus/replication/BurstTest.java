package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Client;
import io.annulus.api.ClientLimits;
import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.feed.Subscription;
import io.annulus.internal.task.QueuedCall;
import io.annulus.replication.node.load.LoadConfig;
import io.annulus.simulator.DiskSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** More calls at once than a node runs at a time. */
final class BurstTest {

    private static final byte[] KEY = bytes("key");
    private static final int RUNNING = 100;
    private static final DiskSettings SLOW_SYNC = new DiskSettings(500_000_000, 500_000_000, 0, 1_000);

    private final Cluster cluster = new Cluster(
            1,
            3,
            Cluster.settings(KeyspaceMode.LAST_WRITE_WINS),
            Cluster.config(new LoadConfig(RUNNING, 8 << 20, 50, 5), 10 << 20, 0, 1 << 20, 1 << 20));
    private final Host host = cluster.owner(KEY, 0);
    private final Keyspace keyspace = host.keyspace();

    @Test
    void aBurstBeyondTheLimitAndTheLoopsQueueIsServed() {
        calls(10_000, i -> keyspace.put(key(i), bytes("a"))).forEach(cluster::await);
        calls(10_000, i -> keyspace.get(key(i)))
                .forEach(get -> assertEquals(1, cluster.await(get).values().size()));

        assertEquals(0, host.replication.annulus().status().load().refused());
    }

    @Test
    void queuedPutsAndUpdatesOfAKeyKeepTheirOrder() {
        List<CompletionStage<?>> writes = new ArrayList<>(calls(5 * RUNNING, i -> keyspace.put(key(i), bytes("a"))));
        for (int i = 0; i < RUNNING; i++) {
            writes.add(keyspace.put(key(i), bytes("b")));
            writes.add(keyspace.update(key(i), values -> Optional.of(bytes(Cluster.text(values.get(0)) + "c"))));
        }
        writes.forEach(cluster::await);

        calls(RUNNING, i -> keyspace.get(key(i)))
                .forEach(get -> assertEquals(
                        "bc", Cluster.text(cluster.await(get).value().orElseThrow())));
    }

    @Test
    void writesThatWaitForTheirKeyspaceKeepTheirOrder() {
        String name = keyspace.settings().name();
        byte[] other = bytes("other");
        host.node.run(() -> host.path().node.keyspaces().hold(name, "It is paused."));
        List<CompletionStage<?>> writes = new ArrayList<>();
        writes.add(keyspace.put(KEY, bytes("a")));
        writes.add(keyspace.put(other, bytes("a")));
        cluster.runMillis(15);
        writes.add(keyspace.update(KEY, values -> Optional.of(bytes(values.size() + " before"))));
        cluster.runMillis(10);
        host.node.run(() -> host.path().node.keyspaces().release(name));
        writes.add(keyspace.put(other, bytes("b")));
        writes.forEach(cluster::await);

        assertEquals(
                "1 before",
                Cluster.text(cluster.await(keyspace.get(KEY)).value().orElseThrow()));
        assertEquals(
                "b", Cluster.text(cluster.await(keyspace.get(other)).value().orElseThrow()));
    }

    @Test
    void writesBehindAStalledOneTakeNoPlacesFromOtherKeys() {
        Cluster causal = Cluster.of(3, KeyspaceMode.CAUSAL);
        Host writer = causal.host(0);
        causal.settle();
        WriteOptions patient = WriteOptions.defaults().withTimeoutMillis(5_000);
        causal.world.network().partition(List.of(writer.node), List.of(causal.host(1).node, causal.host(2).node));
        CompletionStage<WriteResult> lost = writer.keyspace().put(KEY, bytes("lost"), patient);
        causal.runMillis(1_000);
        causal.world.network().heal();
        WriteOptions longer = patient.withTimeoutMillis(20_000);
        List<CompletionStage<WriteResult>> behind =
                calls(1_000, i -> writer.keyspace().put(KEY, key(i), longer));

        causal.await(writer.keyspace().put(bytes("other"), bytes("a"), patient.withTimeoutMillis(1_000)));

        assertFalse(lost.toCompletableFuture().isDone());
        behind.forEach(causal::await);
        assertArrayEquals(
                key(999), causal.await(writer.keyspace().get(KEY)).value().orElseThrow());
        causal.settle();
        assertTrue(writer.isQuiet());
    }

    @Test
    void aBurstBeyondTheMemoryLosesOnlyTheRest() {
        List<CompletionStage<WriteResult>> puts = calls(1_000, i -> keyspace.put(key(i), new byte[10_000]));

        puts.subList(0, 800).forEach(cluster::await);
        puts.subList(820, 1_000).forEach(put -> cluster.failure(OverloadedException.class, put));
    }

    @Test
    void pagesWaitForRoomInsteadOfBeingRefusedForTheirGreatestSize() {
        calls(40, i -> keyspace.iterate(Cursor.start(), ReadOptions.defaults()))
                .forEach(page -> assertEquals(List.of(), cluster.await(page).items()));
    }

    @Test
    void smallWritesBesideLargeSiblingsWaitForRoomInOrder() {
        Cluster causal = Cluster.of(3, KeyspaceMode.CAUSAL);
        Host writer = causal.host(0);
        Keyspace large = writer.keyspace();
        IntStream.range(0, 40).forEach(i -> causal.await(large.put(key(i), new byte[1_000_000])));
        causal.settle();
        causal.host(1).node.pause(Duration.ofSeconds(1));
        causal.host(2).node.pause(Duration.ofSeconds(1));

        WriteOptions beside = WriteOptions.defaults().withContext(Context.NONE).withTimeoutMillis(10_000);
        List<CompletionStage<WriteResult>> first = calls(40, i -> large.put(key(i), bytes("a"), beside));
        List<CompletionStage<WriteResult>> second = calls(40, i -> large.put(key(i), bytes("b"), beside));
        causal.runMillis(500);

        long sent = IntStream.range(0, 40)
                .filter(i -> causal.heldValues(writer, key(i)).size() > 1)
                .count();
        assertTrue(sent < 20, sent + " records of 1 MB were in flight");
        first.forEach(put -> assertEquals(2, causal.await(put).siblings()));
        second.forEach(put -> assertEquals(3, causal.await(put).siblings()));
        causal.settle();
        assertTrue(writer.isQuiet());
    }

    @Test
    void aWriteThatWaitsForRoomIsNotAppliedWhenItsNodeStops() {
        Cluster causal = Cluster.of(3, KeyspaceMode.CAUSAL);
        Host writer = causal.host(0);
        causal.await(writer.keyspace().put(KEY, new byte[1_000_000]));
        causal.settle();
        IntStream.range(0, 3).forEach(i -> causal.host(i).node.disk().set(SLOW_SYNC));
        WriteOptions beside = WriteOptions.defaults().withContext(Context.NONE);
        List<CompletionStage<WriteResult>> puts =
                calls(12, i -> writer.keyspace().put(KEY, bytes("a"), beside));
        causal.runMillis(200);

        writer.node.run(writer.path().node::close);

        causal.failure(OutcomeUnknownException.class, puts.get(0));
        puts.subList(8, puts.size()).forEach(put -> causal.failure(StoreClosedException.class, put));
    }

    @Test
    void aQueuedCallEndsWithinItsOwnTimeoutAndBlamesNoOwner() {
        cluster.owner(KEY, 1).node.pause(Duration.ofMillis(400));
        List<CompletionStage<ReadResult>> slow = calls(RUNNING, i -> keyspace.get(key(i), ReadOptions.all()));
        long before = cluster.world.nanos();

        OverloadedException failure = cluster.failure(
                OverloadedException.class, keyspace.get(KEY, ReadOptions.all().withTimeoutMillis(100)));

        assertTrue(failure.getMessage().contains("was queued for"), failure.getMessage());
        assertTrue(cluster.world.nanos() - before <= 100_000_000);
        cluster.await(keyspace.put(KEY, bytes("writes have places of their own")));
        slow.forEach(cluster::await);
    }

    /** A lock would otherwise blame the network when its time is up. */
    @ParameterizedTest
    @CsvSource({"-1, false", "0, true", "50, true"})
    void aLeaseIsHeldUpByAStallOfItsNodeAndNotByOtherOwners(int stallAtMillis, boolean isHeldUp) {
        Cluster locking = Cluster.of(3, KeyspaceMode.LINEARIZABLE);
        Host asking = locking.owner(KEY, 0);
        locking.runMillis(1_000);
        locking.owner(KEY, 1).node.pause(Duration.ofSeconds(3));
        locking.owner(KEY, 2).node.pause(Duration.ofSeconds(3));

        QueuedCall lease =
                (QueuedCall) asking.keyspace().leases().acquire("job", "me", Duration.ofSeconds(10), Duration.ZERO);
        if (stallAtMillis > 0) {
            locking.runMillis(stallAtMillis);
        }
        if (stallAtMillis >= 0) {
            asking.node.pause(Duration.ofSeconds(1));
        }
        locking.runMillis(500);
        assertEquals(isHeldUp, lease.isHeldUp());
        locking.runMillis(600);

        assertEquals(isHeldUp, lease.isHeldUp());
    }

    @Test
    void watchesThatOpenTogetherReadAFewAtATime() {
        Set<Integer> called = new HashSet<>();
        IntStream.range(0, 2_000).forEach(i -> keyspace.watch(key(i), (key, now) -> called.add(i)));

        cluster.await(keyspace.put(KEY, bytes("a")));

        int queued = host.replication.annulus().status().load().operations();
        assertTrue(queued < 2 * RUNNING, queued + " reads were queued or running");
        cluster.runMillis(1_000);
        assertEquals(2_000, called.size());
    }

    @Test
    void watchesThatAreClosedInTheQueueDoNotRead() {
        List<Subscription> watches = IntStream.range(0, 2_000)
                .mapToObj(i -> keyspace.watch(key(i), (key, now) -> {}))
                .toList();
        cluster.await(keyspace.put(KEY, bytes("a")));
        watches.forEach(Subscription::close);
        cluster.runMillis(5_000);

        long reads = host.replication.annulus().status().load().reads();
        assertTrue(reads < 1_000, reads + " reads");
        assertTrue(host.isQuiet());
    }

    @Test
    void refusalsThatTheCallerRepeatsRaiseNoAlarm() {
        host.replication.limit("*", new ClientLimits(0, 0, 1));
        Keyspace shop = host.replication.newHandle(keyspace, new Client("com.acme.shop", "1.0.0", 7));
        for (boolean repeats : List.of(true, false)) {
            for (int second = 0; second < 10; second++) {
                calls(5, i -> shop.get(KEY)).stream()
                        .filter(get -> repeats && QueuedCall.lacksRoom(get))
                        .forEach(get -> ((QueuedCall) get).willRetry());
                cluster.runMillis(1_000);
            }
            assertEquals(!repeats, host.path().node.failingCalls().problem().isPresent());
        }
    }

    @Test
    void largeAnswersInThePastRefuseNoSmallReads() {
        cluster.await(keyspace.put(KEY, new byte[1_000_000]));
        for (int i = 0; i < 20; i++) {
            cluster.await(keyspace.get(KEY));
        }

        calls(RUNNING, i -> keyspace.get(key(i)))
                .forEach(get -> assertEquals(List.of(), cluster.await(get).values()));
    }

    @Test
    void theReadsOfWatchesTakeNoPlaceOfTheProgram() {
        Set<Integer> called = new HashSet<>();
        IntStream.range(0, 10_000).forEach(i -> keyspace.watch(key(i), (key, now) -> called.add(i)));
        cluster.world.runFor(Duration.ofNanos(1_000));

        cluster.await(keyspace.get(KEY));

        assertTrue(called.size() < 1_000, called.size() + " watches came first");
        cluster.runMillis(400);
        assertEquals(10_000, called.size());
    }

    private static <T> List<CompletionStage<T>> calls(int count, IntFunction<CompletionStage<T>> call) {
        return IntStream.range(0, count).mapToObj(call).toList();
    }

    private static byte[] key(int number) {
        return bytes("key" + number);
    }
}
