package io.annulus.testkit;

import static io.annulus.api.WriteOptions.overwriting;
import static io.annulus.testkit.Stages.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.TimedRead;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.version.Dot;
import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading, setting and keeping an expiry. One of the four nodes does not own the key, and forwards its writes. */
class KeyExpiryTest {
    private static final byte[] KEY = {'k'};
    private static final byte[] ONE = {1};
    private static final Instant END = Instant.ofEpochMilli(SimulatedWorld.START_WALL_MILLIS + 7_200_007);
    private static final long DEFAULT_TTL_MILLIS = 600_000;
    private static final Merge INCREMENT =
            values -> Optional.of(new byte[] {(byte) (values.isEmpty() ? 1 : values.get(0)[0] + 1)});

    private final TestCluster cluster =
            TestCluster.start(4, List.of(KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 3)), 1);

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "last-write-wins", "linearizable"})
    void everyWriteThroughEveryNodeSetsAndKeepsTheInstant(String mode) {
        create(mode);
        List<Function<Keyspace, CompletionStage<?>>> writes = List.of(
                view -> view.put(KEY, ONE, overwriting()),
                view -> view.putAll(List.of(Map.entry(KEY, ONE)), overwriting()),
                view -> view.update(KEY, INCREMENT),
                view -> map(view).async().compute("k", any -> Optional.of("v")),
                view -> view.settings().linearizable()
                        ? view.compareAndSet(KEY, Expected.version(Expected.versionOf(read().result())), ONE)
                        : view.firstOwners(3).put(KEY, ONE, overwriting()));
        Instant end = END;
        for (int node = 1; node <= 4; node++) {
            for (Function<Keyspace, CompletionStage<?>> write : writes) {
                end = end.plusMillis(1);
                for (Expiry expiry : List.of(Expiry.at(end), Expiry.keep())) {
                    long before = read().result().tag();
                    await(write.apply(cluster.keyspace("data", node).withExpiry(expiry)));
                    assertNotEquals(before, read().result().tag());
                    assertEquals(Optional.of(end), read().expiry());
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "last-write-wins", "linearizable"})
    void aTtlAppliesOnlyWhereThereIsNoExpiryToKeep(String mode) {
        Keyspace keeping = create(mode).withExpiry(Expiry.keep());
        WriteOptions window = WriteOptions.defaults().withTtlMillis(3_000);
        await(keeping.update(KEY, INCREMENT, ReadOptions.defaults(), window));
        cluster.advance(Duration.ofSeconds(2));
        await(keeping.update(KEY, INCREMENT, ReadOptions.defaults(), window));
        assertRemaining(1_000);

        cluster.advance(Duration.ofSeconds(1));
        assertEquals(List.of(), read().result().values());
        assertEquals(Map.of(), read().expiries());
        await(keeping.put(KEY, ONE));
        assertRemaining(DEFAULT_TTL_MILLIS);

        await(keeping.withExpiry(Expiry.never()).put(KEY, ONE, overwriting()));
        await(keeping.put(KEY, ONE, overwriting()));
        await(keeping.update(KEY, INCREMENT, ReadOptions.defaults(), window));
        assertEquals(2, read().result().value().orElseThrow()[0]);
        assertEquals(Optional.empty(), read().remaining());
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "last-write-wins", "linearizable"})
    void aPastInstantDeletes(String mode) {
        Keyspace data = create(mode);
        await(data.put(KEY, ONE));
        await(data.withExpiry(Expiry.at(Instant.ofEpochMilli(1))).put(KEY, ONE, overwriting()));
        assertEquals(List.of(), read().result().values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "last-write-wins", "linearizable"})
    void aRetryDoesNotReviveAnExpiredValue(String mode) {
        Keyspace data = create(mode);
        await(data.put(KEY, ONE, WriteOptions.defaults().withTtlMillis(1_000)));
        WriteOptions once = WriteOptions.replacing(read().result().context()).withWriteId(data.newWriteId(KEY));
        await(data.withExpiry(Expiry.keep()).put(KEY, ONE, once));
        cluster.advance(Duration.ofSeconds(1));
        await(cluster.keyspace("data", 3).withExpiry(Expiry.keep()).put(KEY, ONE, once));
        assertEquals(List.of(), read().result().values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "linearizable"})
    void aQueuedDeleteEndsTheExpiry(String mode) {
        Keyspace keeping = create(mode).withExpiry(Expiry.keep());
        await(keeping.withExpiry(Expiry.at(END)).put(KEY, ONE));
        List.of(
                        keeping.update(KEY, INCREMENT),
                        keeping.update(KEY, any -> Optional.empty()),
                        keeping.update(KEY, INCREMENT))
                .forEach(Stages::await);
        assertRemaining(DEFAULT_TTL_MILLIS);
    }

    @Test
    void aQueuedUpdateSeesTheExpiryOfTheOneBefore() {
        Keyspace data = create("linearizable");
        await(data.put(KEY, ONE));
        Stream.of(Expiry.never(), Expiry.at(Instant.ofEpochMilli(1)), Expiry.at(END), Expiry.keep())
                .map(expiry -> data.withExpiry(expiry).update(KEY, INCREMENT))
                .toList()
                .forEach(Stages::await);
        assertEquals(2, read().result().value().orElseThrow()[0]);
        assertEquals(Optional.of(END), read().expiry());
    }

    @Test
    void aKeyLastsAsLongAsItsLastSibling() {
        Keyspace data = create("causal");
        WriteOptions adding = WriteOptions.replacing(Context.NONE);
        Dot late = await(data.withExpiry(Expiry.at(END)).put(KEY, ONE, adding)).dot();
        Dot early = await(data.withExpiry(Expiry.at(END.minusSeconds(1))).put(KEY, ONE, adding))
                .dot();
        assertEquals(Map.of(late, END, early, END.minusSeconds(1)), read().expiries());
        map(data).with(Expiry.keep()).put("k", "v");
        assertEquals(Optional.of(END), map(data).expiryOf("k"));

        await(data.withExpiry(Expiry.never()).put(KEY, ONE, adding));
        assertEquals(Optional.empty(), read().expiry());
    }

    @Test
    void aPutThatCannotReadTheExpiryIsNotApplied() {
        Keyspace keeping = create("causal").withExpiry(Expiry.keep());
        cluster.isolate(1);
        AnnulusException refused = assertThrows(
                AnnulusException.class,
                () -> map(keeping).with(WriteOptions.acks(1)).put("k", "v"));
        assertEquals(AnnulusException.Effect.NOT_APPLIED, refused.effect());
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "last-write-wins", "linearizable"})
    void anInstantCannotBeCombinedWithATtl(String mode) {
        Keyspace view = create(mode).withExpiry(Expiry.at(END));
        WriteOptions ttl = WriteOptions.defaults().withTtlMillis(5);
        assertThrows(IllegalArgumentException.class, () -> view.put(KEY, ONE, ttl));
        assertThrows(IllegalArgumentException.class, () -> view.putAll(List.of(Map.entry(KEY, ONE)), ttl));
        assertThrows(IllegalArgumentException.class, () -> view.update(KEY, INCREMENT, ReadOptions.defaults(), ttl));
    }

    @Test
    void aCrdtNeverExpires() {
        Keyspace data = create("causal");
        assertThrows(
                IllegalArgumentException.class,
                () -> data.withExpiry(Expiry.at(END)).counter(KEY).increment(1));
        await(data.withExpiry(Expiry.keep()).counter(KEY).increment(1));
        assertEquals(1, read().result().values().size());
        assertEquals(Optional.empty(), read().expiry());
    }

    private Keyspace create(String mode) {
        cluster.createKeyspace("data", Map.of("mode", mode, "defaultTtlMillis", Long.toString(DEFAULT_TTL_MILLIS)));
        return cluster.keyspace("data", 1);
    }

    private TimedRead read() {
        return await(cluster.keyspace("data", 2).getTimed(KEY, ReadOptions.quorum()));
    }

    private void assertRemaining(long millis) {
        assertEquals(millis, read().remaining().orElseThrow().toMillis(), 200);
    }

    private static TypedMap<String, String> map(Keyspace keyspace) {
        return TypedMap.of(keyspace, Codecs.STRING, Codecs.STRING, Siblings.newest());
    }
}
