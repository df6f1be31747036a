package io.annulus.embedded.stored;

import static io.annulus.embedded.stored.SampleCluster.CAUSAL;
import static io.annulus.embedded.stored.SampleCluster.LWW;
import static io.annulus.embedded.stored.SampleCluster.NODES;
import static io.annulus.embedded.stored.SampleCluster.await;
import static io.annulus.embedded.stored.SampleCluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.AnnulusException;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Guarantee;
import io.annulus.api.Keyspace;
import io.annulus.api.Lease;
import io.annulus.api.LeaseHolder;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.ReplicaHolding;
import io.annulus.api.Session;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.region.RegionLink;
import io.annulus.api.ring.RingState;
import io.annulus.api.transfer.FileFormat;
import io.annulus.embedded.AnnulusNode;
import io.annulus.embedded.ShiftedClock;
import io.annulus.internal.session.SessionLog;
import io.annulus.spi.runtime.Stage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens each sample with the current code on three real nodes. The nodes' clock starts at a fixed distance from the time at which
 * the sample was written, so the results do not depend on today's date.
 */
@Tag("slow")
@ParameterizedClass
@MethodSource("io.annulus.embedded.stored.Sample#all")
class StoredDataTest {

    private static final WriteOptions ALL = WriteOptions.all();
    private static final int WAIT_MILLIS = SampleCluster.WAIT_SECONDS * 1000;

    private final Sample sample;
    private final Map<String, Entry> expected;
    private ShiftedClock clock;

    @TempDir
    Path root;

    StoredDataTest(Sample sample) throws IOException {
        this.sample = sample;
        this.expected = sample.entries(Sample.CONTENTS);
    }

    @Test
    void opensAnHourLater() throws IOException {
        unpackDirectories();
        clock = new ShiftedClock(sample.writtenAt().plus(Duration.ofHours(1)));

        try (SampleCluster cluster = start()) {
            assertHoldsExpected(cluster);
            useKeptContexts(cluster);
            useKeptSession(cluster);
            useKeptWriteIds(cluster);
            if (sample.format() >= 8) {
                useKeptVersions(cluster);
                useKeptCursorsAndExport(cluster);
                useLink(cluster);
            }
            if (sample.format() >= 9) {
                useCreatedKeyspace(cluster);
            }
            writeOnTop(cluster);
            if (sample.format() >= 11) {
                useRanks(cluster);
            } else if (sample.format() == 10) {
                await(cluster.node(3).topology().commitUpgrade());
            }
            overwriteSiblings(cluster);
        }
        try (SampleCluster cluster = start()) {
            assertHoldsExpected(cluster);
        }
    }

    @Test
    @Tag("thorough")
    void dataOfTheFirstReleaseGainsStoredMerkleHashes() throws IOException {
        Assumptions.assumeTrue(sample.folder().endsWith("format-1"));
        unpackDirectories();
        clock = new ShiftedClock(sample.writtenAt().plus(Duration.ofHours(1)));
        List<Long> bytesRead = new ArrayList<>();
        for (int start = 0; start < 2; start++) {
            try (SampleCluster cluster = start()) {
                AnnulusNode node = cluster.node(1);
                await(node.annulus().awaitHints(WAIT_MILLIS));
                node.startRepair();
                SampleCluster.awaitThat(
                        "the round is over",
                        () -> node.repairStatus().requested().orElseThrow().over());
                bytesRead.add(node.repairStages().stream()
                        .filter(stage -> stage.name().equals("repair.reads"))
                        .mapToLong(Stage::done)
                        .sum());
                // Less than 64 MiB of rebuilt hashes are stored only with the next flush.
                for (String name : List.of(CAUSAL, LWW)) {
                    await(node.keyspace(name).put(bytes("new"), bytes("value"), ALL));
                }
                await(node.annulus().drain(WAIT_MILLIS));
            }
        }
        assertTrue(
                bytesRead.get(0) > 0 && bytesRead.get(1) == 0,
                "read by a round before and after a restart: " + bytesRead);
    }

    /** The directories, hints, tombstones and write ids are now far older than {@code tombstone.hours}. */
    @Test
    void opensTenYearsLater() throws IOException {
        unpackDirectories();
        clock = new ShiftedClock(sample.writtenAt().plus(Duration.ofDays(3650)));

        try (SampleCluster cluster = start()) {
            assertHoldsExpected(cluster);
            useKeptContexts(cluster);
            useKeptSession(cluster);
            for (String name : List.of(CAUSAL, LWW)) {
                assertFails(OutcomeUnknownException.class, putWithKeptId(cluster.keyspace(3, name), "id-applied"));
            }
            writeOnTop(cluster);
        }
        try (SampleCluster cluster = start()) {
            assertHoldsExpected(cluster);
        }
    }

    /** Node 1 is restored by copying its snapshot to an empty directory, the others by the release's {@code kv:restore}. */
    @Tag("thorough")
    @Test
    void snapshotIsRestoredAYearLater() throws IOException {
        sample.unpack("node1/snapshots/" + SampleCluster.SNAPSHOT, SampleCluster.directory(root, 1));
        markLatest(1);
        for (int node : List.of(2, 3)) {
            sample.unpack("node" + node, SampleCluster.directory(root, node));
            sample.unpack(Sample.PENDING_RESTORE, SampleCluster.directory(root, node));
        }
        expected.values().removeIf(entry -> !entry.type().equals(Entry.BYTES));
        expected.replaceAll((name, entry) -> entry.withValue(Entry.ABSENT));
        expected.putAll(sample.entries(Sample.SNAPSHOT_CONTENTS));
        clock = new ShiftedClock(sample.writtenAt().plus(Duration.ofDays(365)));

        try (SampleCluster cluster = start()) {
            assertHoldsExpected(cluster);
            // The session has seen a write that the snapshot lacks. A token that was only parsed would let this read
            // pass.
            ReadOptions inSession = ReadOptions.one().withSession(keptSession()).withTimeoutMillis(500);
            assertFails(AnnulusException.class, cluster.keyspace(1, CAUSAL).get(bytes("session"), inSession));
            writeOnTop(cluster, "flushed-");
            if (sample.format() >= 8) {
                FeedCursor undone = FeedCursor.parse(sample.kept("feed-cursor"));
                Changes changes =
                        await(cluster.keyspace(3, SampleCluster.BOUNDED).changes(undone));
                assertTrue(changes.gap().orElse("").contains("was restored"), changes::toString);
            }
        }
        try (SampleCluster cluster = start()) {
            assertHoldsExpected(cluster);
        }
    }

    private void unpackDirectories() throws IOException {
        for (int node : NODES) {
            sample.unpack("node" + node, SampleCluster.directory(root, node));
            markLatest(node);
        }
    }

    /** The documented step for a data directory that was moved. */
    private void markLatest(int node) throws IOException {
        Files.createFile(SampleCluster.directory(root, node).resolve("latest"));
    }

    private SampleCluster start() {
        return new SampleCluster(root, NODES.size(), clock::start);
    }

    private void assertHoldsExpected(SampleCluster cluster) {
        for (int node : NODES) {
            Annulus annulus = cluster.node(node).annulus();
            assertEquals(RingState.Standing.OWNER, annulus.ring().standing(), annulus.ring()::explanation);
            assertEquals(
                    NODES.size(), annulus.ring().ring().orElseThrow().members().size());
            assertTrue(annulus.ring().ring().orElseThrow().featureLevel() >= (sample.format() == 10 ? 4 : 5));
        }
        assertEquals(Set.of(), await(cluster.node(1).annulus().awaitHints(WAIT_MILLIS)), "nodes with hints left");
        // The replicas are compared first, because read repair would hide a lost record or hint.
        expected.values().stream()
                // Each replica drops an expired value at its own next compaction.
                .filter(entry -> !entry.isExpiredAt(clock.wallMillis()))
                .forEach(entry -> assertOwnersAgree(cluster.node(1).annulus(), entry));
        expected.values().stream()
                .map(entry -> assertReads(cluster.keyspace(3, entry.keyspace()), entry))
                .toList()
                .forEach(SampleCluster::await);
        Receipt receipt =
                await(cluster.keyspace(2, LWW).get(bytes("flushed-plain"))).receipt();
        assertEquals(3, receipt.required(), "the R that the stored ring sets");
        assertEquals(Guarantee.OVERLAP, receipt.guarantee());
    }

    private CompletionStage<Void> assertReads(Keyspace keyspace, Entry entry) {
        // An expired key reads as deleted until its tombstone is purged, and as absent afterwards.
        List<String> allowed =
                entry.isExpiredAt(clock.wallMillis()) ? List.of(Entry.DELETED, Entry.ABSENT) : List.of(entry.value());
        return entry.read(keyspace)
                .thenAccept(value -> assertTrue(
                        allowed.contains(value), () -> entry.name() + " reads as " + value + ", not " + allowed));
    }

    /** A node that was idle for long may refuse reads before it reports that. Only a refusal is asked again, never a difference. */
    private static void assertOwnersAgree(Annulus annulus, Entry entry) {
        SampleCluster.awaitThat("no owner of " + entry.name() + " refuses", () -> {
            List<ReplicaHolding> owners =
                    await(annulus.endpoints(entry.keyspace(), bytes(entry.key()), WAIT_MILLIS)).stream()
                            .filter(replica -> replica.role() == ReplicaAnswer.Role.OWNER)
                            .toList();
            if (owners.stream().anyMatch(owner -> owner.state() == ReplicaHolding.State.FAILED)) {
                return false;
            }
            List<String> held = owners.stream().map(StoredDataTest::describe).toList();
            assertEquals(1, Set.copyOf(held).size(), () -> "the owners of " + entry.name() + " hold " + held);
            return true;
        });
    }

    private static String describe(ReplicaHolding replica) {
        return replica.state() + " with digest " + replica.digest();
    }

    private void useKeptContexts(SampleCluster cluster) throws IOException {
        Keyspace causal = cluster.keyspace(3, CAUSAL);
        WriteOptions put = ALL.withContext(Context.parse(sample.kept("context-for-put")));
        await(causal.put(bytes("context-for-put"), bytes("new"), put));
        assertNow(causal, "context-for-put", "new | unseen");

        WriteOptions delete = ALL.withContext(Context.parse(sample.kept("context-for-delete")));
        await(causal.delete(bytes("context-for-delete"), delete));
        assertNow(causal, "context-for-delete", "unseen");
    }

    private void useKeptSession(SampleCluster cluster) throws IOException {
        Session session = keptSession();
        for (String name : List.of(CAUSAL, LWW)) {
            Keyspace keyspace = cluster.keyspace(3, name);
            var seen = await(keyspace.get(bytes("session"), ReadOptions.one().withSession(session)));
            assertEquals("seen", Entry.describe(seen));
            await(keyspace.put(
                    bytes("session"), bytes("new"), ALL.withSession(session).withContext(seen.context())));
            assertNow(keyspace, "session", "new");
        }
    }

    private Session keptSession() throws IOException {
        return Session.of(Base64.getDecoder().decode(sample.kept("session-token")));
    }

    private void useKeptWriteIds(SampleCluster cluster) throws IOException {
        for (String name : List.of(CAUSAL, LWW)) {
            await(putWithKeptId(cluster.keyspace(3, name), "id-applied"));
            assertNow(cluster.keyspace(3, name), "id-applied", "second");
        }
        Keyspace causal = cluster.keyspace(2, CAUSAL);
        assertEquals(WriteFate.APPLIED, await(causal.outcome(bytes("id-applied"), keptId(causal, "id-applied"))));

        for (int node : NODES) {
            await(putWithKeptId(cluster.keyspace(node, CAUSAL), "id-unused"));
        }
        assertNow(causal, "id-unused", "first");

        assertFails(AnnulusException.class, putWithKeptId(causal, "id-fenced"));
        assertTrue(await(causal.get(bytes("id-fenced"), ReadOptions.all()))
                .values()
                .isEmpty());
        assertEquals(WriteFate.NOT_APPLIED, await(causal.outcome(bytes("id-fenced"), keptId(causal, "id-fenced"))));
    }

    private void useKeptVersions(SampleCluster cluster) throws IOException {
        Keyspace keyspace = cluster.keyspace(3, SampleCluster.LINEARIZABLE);
        byte[] key = bytes("id-applied");
        await(keyspace.put(key, bytes("first"), WriteOptions.defaults().withWriteId(keptId(keyspace, "id-applied"))));
        assertEquals("second", Entry.describe(await(keyspace.get(key))));
        long version = Long.parseLong(sample.kept("linearizable-version"));
        ConditionalResult result = await(keyspace.compareAndSet(key, Expected.version(version), bytes("third")));
        assertTrue(result.applied() && result.version() > version, result::toString);
        assertEquals(
                List.of(Long.parseLong(sample.kept("lease-token"))),
                await(keyspace.leases().list()).stream().map(LeaseHolder::token).toList());
        assertEquals(List.of(), await(keyspace.get(bytes("lease/job"))).values());
        assertTrue(acquireAfterRestore(cluster, keyspace).token() > Long.parseLong(sample.kept("lease-token")));
        Session causal = Session.of(Base64.getDecoder().decode(sample.kept("causal-session-token")));
        assertTrue(SessionLog.of(causal).floors().isCausal());
    }

    /** The file {@code latest} makes leases wait for unknown holders. The confirmation ends that only once the ring has recorded the restore. */
    private static Lease acquireAfterRestore(SampleCluster cluster, Keyspace keyspace) {
        List<Lease> granted = new ArrayList<>();
        SampleCluster.awaitThat("the lease is granted", () -> {
            cluster.node(3).confirmHoldersStopped();
            await(keyspace.leases().acquire("job", "test", Duration.ofSeconds(5), Duration.ofSeconds(3)))
                    .ifPresent(granted::add);
            return !granted.isEmpty();
        });
        return granted.get(0);
    }

    private void useKeptCursorsAndExport(SampleCluster cluster) throws IOException {
        Keyspace keyspace = cluster.keyspace(3, SampleCluster.BOUNDED);
        Changes changes = await(keyspace.changes(FeedCursor.parse(sample.kept("feed-cursor"))));
        assertEquals(Optional.empty(), changes.gap());
        assertEquals(
                List.of("third"),
                changes.items().stream()
                        .map(item -> Entry.describe(item.result()))
                        .toList());
        assertEquals(Cursor.start().keysOnly(), Cursor.parse(sample.kept("iteration-cursor")));

        await(keyspace.put(bytes("counted"), bytes("fourth"), WriteOptions.overwriting()));
        assertEquals("fourth", Entry.describe(await(keyspace.get(bytes("counted")))));

        FileFormat.Source export = FileFormat.EXACT.read(
                new ByteArrayInputStream(Base64.getDecoder().decode(sample.kept("export"))), keyspace.records());
        assertEquals(
                "third",
                Entry.describe(export.next().orElseThrow().values().get(0).bytes()));
        assertEquals(Optional.empty(), export.next());
    }

    private CompletionStage<?> putWithKeptId(Keyspace keyspace, String key) throws IOException {
        return keyspace.put(bytes(key), bytes("first"), ALL.withWriteId(keptId(keyspace, key)));
    }

    private WriteId keptId(Keyspace keyspace, String key) throws IOException {
        return WriteId.parse(sample.kept(keyspace.settings().name() + "/" + key));
    }

    private void writeOnTop(SampleCluster cluster) {
        writeOnTop(cluster, "flushed-");
        writeOnTop(cluster, "logged-");
    }

    private void writeOnTop(SampleCluster cluster, String prefix) {
        for (String name : List.of(CAUSAL, LWW)) {
            Keyspace keyspace = cluster.keyspace(3, name);
            await(keyspace.put(bytes(prefix + "concurrent"), bytes("third"), ALL.withContext(Context.NONE)));
            assertNow(keyspace, prefix + "concurrent", name.equals(CAUSAL) ? "first | second | third" : "third");
            await(keyspace.put(bytes(prefix + "deleted"), bytes("back"), ALL));
            assertNow(keyspace, prefix + "deleted", "back");
            Context seen = await(keyspace.get(bytes(prefix + "empty"))).context();
            await(keyspace.delete(bytes(prefix + "empty"), ALL.withContext(seen)));
            assertNow(keyspace, prefix + "empty", Entry.DELETED);
        }
        for (String name : SampleCluster.UNREPLICATED) {
            await(cluster.keyspace(1, name).put(bytes(prefix + 0), bytes("new"), ALL));
            assertNow(cluster.keyspace(2, name), prefix + 0, "new");
        }
        changeTypedKeys(cluster.keyspace(3, CAUSAL), prefix);
    }

    /** The update has the rank of the value that it read, so it loses to an overwrite from between the two. */
    private void useRanks(SampleCluster cluster) throws IOException {
        assertEquals(5, Context.parse(sample.kept("context-for-put")).toBytes()[0], "the format of the context");
        Keyspace causal = cluster.keyspace(3, CAUSAL);
        for (String prefix : List.of("flushed-", "logged-")) {
            byte[] between = Base64.getDecoder().decode(sample.kept(prefix + "before-update"));
            SampleRecords.join(causal, bytes(prefix + "updated"), between);
            assertNow(causal, prefix + "updated", "between" + Entry.PASSING_OVER + "updated");
        }
        for (String key : List.of("flushed-passed-over", "flushed-deleted-over")) {
            await(causal.put(bytes(key), bytes("last"), ALL));
            assertNow(causal, key, "last");
        }
    }

    private void overwriteSiblings(SampleCluster cluster) {
        Keyspace causal = cluster.keyspace(3, CAUSAL);
        await(causal.put(bytes("flushed-concurrent"), bytes("only"), ALL));
        assertNow(causal, "flushed-concurrent", "only");
        await(causal.delete(bytes("logged-concurrent"), ALL));
        assertNow(causal, "logged-concurrent", Entry.DELETED);
    }

    private void changeTypedKeys(Keyspace causal, String prefix) {
        ReadOptions reads = ReadOptions.defaults();
        await(causal.counter(bytes(prefix + "counter")).with(reads, ALL).increment(SampleRecords.NAMED_INCREMENT));
        await(causal.counter(bytes(prefix + "counter")).with(reads, ALL).increment(1));
        assertNow(causal, prefix + "counter", "104");
        await(causal.set(bytes(prefix + "set")).with(reads, ALL).remove(bytes("apple")));
        await(causal.set(bytes(prefix + "set")).with(reads, ALL).add(bytes("fig")));
        assertNow(causal, prefix + "set", "fig | plum");
        await(causal.map(bytes(prefix + "map")).with(reads, ALL).increment("visits", 1));
        assertNow(causal, prefix + "map", "city=Lisbon, visits=5");
        await(causal.register(bytes(prefix + "register")).with(reads, ALL).set(bytes("third")));
        assertNow(causal, prefix + "register", "third");
        await(causal.flag(bytes(prefix + "flag")).with(reads, ALL).disable());
        assertNow(causal, prefix + "flag", "false");
    }

    /** Checks the value of a key after a write, and expects it after the restart too. */
    private void assertNow(Keyspace keyspace, String key, String value) {
        Entry plain = new Entry(keyspace.settings().name(), key, Entry.BYTES, 0, value);
        Entry entry = expected.getOrDefault(plain.name(), plain).withValue(value);
        await(assertReads(keyspace, entry));
        expected.put(entry.name(), entry);
    }

    private static void assertFails(Class<? extends AnnulusException> type, CompletionStage<?> stage) {
        assertInstanceOf(
                type,
                assertThrows(CompletionException.class, () -> await(stage)).getCause());
    }

    private void useCreatedKeyspace(SampleCluster cluster) {
        Keyspace created = cluster.keyspace(3, SampleCluster.CREATED);
        assertEquals("last-write-wins", created.settings().mode().text());
        assertEquals("value", Entry.describe(await(created.get(bytes("key"), ReadOptions.all()))));
        assertEquals(
                Optional.of(12L),
                TypedMap.named(created, "stock", Codecs.STRING, Codecs.LONG, Siblings.error())
                        .get("key"));
        assertEquals(
                RegionLink.Direction.SEND,
                cluster.node(3).regions().links().get(0).link().directionOf(SampleCluster.CREATED));
    }

    private void useLink(SampleCluster cluster) throws IOException {
        Keyspace linked = cluster.keyspace(3, SampleCluster.LINKED);
        ReadOptions inSession = ReadOptions.all()
                .withSession(Session.of(Base64.getDecoder().decode(sample.kept("region-session-token"))));
        assertEquals(Entry.ABSENT, Entry.describe(await(linked.get(bytes("truncated"), ReadOptions.all()))));
        assertEquals("value", Entry.describe(await(linked.get(bytes("unsent"), inSession))));
        assertEquals(Optional.of("east"), cluster.node(3).regions().name());
        SampleCluster.awaitThat(
                "the backlog shows its age",
                () -> cluster.node(3).regions().links().get(0).lagMillis()
                        > Duration.ofMinutes(59).toMillis());
    }
}
