package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static io.annulus.replication.Cluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadResult;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.api.ring.Token;
import io.annulus.replication.keyspace.feed.KeptSubscriptions;
import io.annulus.replication.keyspace.feed.RegisteredFeed;
import io.annulus.replication.node.context.KeyspaceRules;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.spi.message.WriteRequest;
import io.annulus.spi.runtime.Cancellable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The change feed and watches, on three nodes. */
class FeedTest {
    private final Cluster cluster = Cluster.of(3, KeyspaceMode.LAST_WRITE_WINS);
    private final List<Keyspace> handles = new ArrayList<>();
    private FeedCursor cursor = FeedCursor.now();

    @BeforeEach
    void openAKeyspaceWithAFeed() {
        KeyspaceDefinition definition = new KeyspaceDefinition(
                KeyspaceSettings.of("fed", KeyspaceMode.LAST_WRITE_WINS, 3),
                new KeyspaceRules(0, 0, true, 0, MaxTtl.NONE),
                "",
                "test");
        for (int i = 0; i < 3; i++) {
            handles.add(cluster.await(Host.open(cluster.host(i).replication, definition)));
        }
        put("before", "0");
        assertEquals(List.of(), poll());
    }

    @Test
    void eachChangedKeyComesOnceWithItsLatestState() {
        put("a", "1");
        put("a", "2");
        cluster.await(handles.get(1).delete(bytes("before"), WriteOptions.all()));
        cluster.runMillis(100);
        assertEquals(List.of("a=2", "before="), poll());
        assertEquals(List.of(), poll());
        cluster.settle();
    }

    @Test
    void aFollowerGetsAChangeWithoutWaitingForItsNextPoll() {
        List<String> followed = new ArrayList<>();
        handles.get(0).follow(cursor, (key, now) -> followed.add(text(key)));

        for (int i = 0; i < 10; i++) {
            cluster.runMillis(317);
            cluster.await(handles.get(1).put(bytes("k" + i), bytes("1"), WriteOptions.all()));
            cluster.runMillis(20);

            assertEquals(i + 1, followed.size());
        }
    }

    @Test
    void keptSubscriptionsGetWhatChangedWhileTheyHadNoHandle() {
        List<String> watched = new ArrayList<>();
        List<String> followed = new ArrayList<>();
        KeptSubscriptions kept = new KeptSubscriptions("bundle shop", "fed");
        kept.resume(handles.get(0));
        Subscription watch = kept.watch(
                bytes("a"), (key, now) -> watched.add(text(now.value().orElse(new byte[0]))));
        kept.follow(FeedCursor.now(), (key, now) -> followed.add(text(key)));
        kept.watch(bytes("a"), (key, now) -> {}).close();
        cluster.runMillis(1_000);

        assertEquals(2, kept.suspend());
        put("a", "1");
        cluster.runMillis(1_000);
        assertEquals(List.of(), followed);
        kept.resume(handles.get(1));
        cluster.runMillis(1_000);

        assertEquals(List.of("", "1"), watched);
        assertEquals(List.of("a"), followed);
        assertFalse(watch.ended().toCompletableFuture().isDone());
        assertEquals(2, kept.end("it was dropped"));
        cluster.failure(StoreClosedException.class, watch.ended());
    }

    @Test
    void aKeptSubscriptionThatCannotGoOnFails() {
        KeptSubscriptions kept = new KeptSubscriptions("bundle shop", "fed");
        kept.resume(handles.get(0));
        Subscription feed = kept.follow(FeedCursor.now(), (key, now) -> {});
        kept.suspend();

        kept.resume(cluster.host(0).keyspace());

        cluster.failure(IllegalArgumentException.class, feed.ended());
        assertEquals(0, kept.suspend());
    }

    @Test
    void anOwnerThatCannotShowItsRecordKeepsItsPosition() {
        cluster.world.network().deliverOnly((sender, message) -> !(message instanceof WriteRequest));
        cluster.await(handles.get(2).put(bytes("a"), bytes("1"), WriteOptions.acks(1)));
        cluster.host(2).node.disk().corrupt(Token.of(bytes("a")), bytes("a"));

        assertEquals(List.of(), poll());

        cluster.host(2).node.disk().mend();
        assertEquals(List.of("a=1"), poll());
    }

    @Test
    void silentMemberKeepsItsPosition() {
        put("a", "1");
        Cancellable cut = cluster.world.network().isolate(cluster.nodes.get(2));
        assertEquals(List.of("a=1"), poll());
        assertEquals(List.of(), poll());
        cut.cancel();
        assertEquals(List.of("a=1"), poll());
    }

    @Test
    void memberThatLeftIsReadToItsEndAndThenForgotten() {
        cluster.adopt(cluster.ringOf(0).next().ownedBy(cluster.members().subList(0, 2)));
        poll();
        assertEquals(2, cursor.positions().size());
    }

    @Test
    void memberThatLeftAndIsDownIsAGap() {
        cluster.adopt(cluster.ringOf(0).next().ownedBy(cluster.members().subList(0, 2)));
        cluster.believe(cluster.host(2), MemberStatus.DOWN);
        assertGap("has left the ring and is down");
    }

    @Test
    void otherDataDirectoryIsAGap() {
        cluster.host(2).membership.believeOnAnotherDisk(cluster.members().get(2).node());
        assertGap("has lost its data directory");
    }

    @Test
    void cursorOfALaterRingFailsOrIsAGapIfNoNodeHasThatRing() {
        cursor = new FeedCursor(9, cursor.positions());
        cluster.host(0).membership.believeInRing(cluster.members().get(2).node(), 9);
        cluster.failure(UnavailableException.class, handles.get(0).changes(cursor));
        cluster.believe(cluster.host(2), MemberStatus.DOWN);
        assertGap("as after a restore");
    }

    @Test
    void followerGetsAllKeysAndAWatchOnlyItsOwn() {
        List<String> followed = new ArrayList<>();
        List<String> watched = new ArrayList<>();
        Subscription follower = handles.get(0).follow(cursor, (key, now) -> followed.add(describe(key, now)));
        Subscription watch = handles.get(0).watch(bytes("before"), (key, now) -> watched.add(describe(key, now)));
        put("a", "1");
        cluster.runMillis(2_000);
        put("before", "2");
        cluster.runMillis(2_000);
        follower.close();
        watch.close();
        put("before", "3");
        cluster.runMillis(2_000);
        assertEquals(List.of("a=1", "before=2"), followed.stream().distinct().toList());
        assertEquals(List.of("before=0", "before=2"), watched);
    }

    @Test
    void gapEndsOnlyTheFeedOfAListenerThatDoesNotHandleIt() {
        List<String> ignoring = new ArrayList<>();
        List<String> handling = new ArrayList<>();
        cluster.host(2).membership.believeOnAnotherDisk(cluster.members().get(2).node());
        Subscription ended = handles.get(0).follow(cursor, new Recorder(ignoring));
        Subscription running = handles.get(0).follow(cursor, new Recorder(handling) {
            @Override
            public void onGap(String reason) {
                handling.add("gap");
            }
        });
        put("a", "1");
        cluster.runMillis(2_000);

        assertTrue(cluster.failure(IllegalStateException.class, ended.ended())
                .getMessage()
                .contains("has lost its data"));
        assertEquals(List.of(), ignoring);
        assertEquals("gap", handling.get(0));
        assertTrue(handling.containsAll(List.of("a=1", "cursor")), handling.toString());
        assertFalse(running.ended().toCompletableFuture().isDone());
    }

    @Test
    void serviceThatIgnoresGapsStartsWithEveryKeyAndTombstone() {
        put("gone", "1");
        cluster.await(handles.get(1).delete(bytes("gone"), WriteOptions.all()));
        List<String> seen = new ArrayList<>();
        Keyspace keyspace = handles.get(0);
        keyspace.follow(FeedCursor.now(), new RegisteredFeed(new Recorder(seen), keyspace.records()));
        cluster.runMillis(2_000);
        put("later", "2");
        cluster.runMillis(2_000);

        assertEquals(Set.of("before=0", "gone=", "later=2", "cursor"), Set.copyOf(seen));
    }

    private static class Recorder implements KeyListener {
        private final List<String> calls;

        Recorder(List<String> calls) {
            this.calls = calls;
        }

        @Override
        public void onChange(byte[] key, ReadResult now) {
            calls.add(describe(key, now));
        }

        @Override
        public void onCursor(FeedCursor next) {
            calls.add("cursor");
        }
    }

    @Test
    void slicesDivideTheKeysBelowTheThirdLevelToo() {
        IntStream.range(0, 2).forEach(slice -> keysOf(slice).forEach(key -> put(key, "")));
        FeedCursor whole = cursor;
        for (int slice = 0; slice < 2; slice++) {
            cursor = whole.slice(slice, 2);
            assertEquals(keysOf(slice).stream().map(key -> key + "=").toList(), poll());
            assertEquals(List.of(), poll());
        }
    }

    private static List<String> keysOf(int half) {
        return IntStream.range(10, 30)
                .mapToObj(number -> "k" + number)
                .filter(key -> Token.of(bytes(key)).high() >>> 63 == half)
                .toList();
    }

    private void put(String key, String value) {
        cluster.await(handles.get(1).put(bytes(key), bytes(value), WriteOptions.all()));
        cluster.runMillis(100);
    }

    private void assertGap(String part) {
        Changes changes = cluster.await(handles.get(0).changes(cursor));
        assertTrue(changes.gap().orElse("").contains(part), changes.toString());
        cursor = changes.next();
        assertEquals(List.of(), poll());
    }

    private List<String> poll() {
        Changes changes = cluster.await(handles.get(0).changes(cursor));
        assertEquals(Optional.empty(), changes.gap());
        cursor = FeedCursor.parse(changes.next().toString());
        return changes.items().stream()
                .map(item -> describe(item.key(), item.result()))
                .sorted()
                .toList();
    }

    private static String describe(byte[] key, ReadResult now) {
        return text(key) + "=" + now.value().map(Cluster::text).orElse("");
    }
}
