package io.annulus.testkit;

import static io.annulus.testkit.Stages.await;
import static io.annulus.testkit.Stages.failureOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.Candidacy;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Lease;
import io.annulus.api.Merge;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Singleton;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A linearizable keyspace and its leases, as a consumer's test uses them. */
class LinearizableKeyspaceTest {
    private static final String NAME = "accounts";
    private static final byte[] KEY = {1};
    private static final byte[] ONE = {1};
    private static final byte[] TWO = {2};
    private static final Duration LEASE = Duration.ofSeconds(4);

    private final TestCluster cluster = TestCluster.start(
            3,
            List.of(KeyspaceSettings.ofLinearizable(NAME, 3), KeyspaceSettings.of("plain", KeyspaceMode.CAUSAL, 3)),
            Long.getLong("annulus.seed", 1));
    private final Keyspace first = cluster.keyspace(NAME, 1);
    private final Keyspace second = cluster.keyspace(NAME, 2);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void conditionsCompareVersionsAndValuesAndARefusalReturnsTheKey() {
        long version = await(first.putIfAbsent(KEY, ONE)).version();

        ConditionalResult refused = await(second.putIfAbsent(KEY, TWO));
        assertFalse(refused.applied());
        assertEquals(version, refused.version());
        assertArrayEquals(ONE, refused.current().orElseThrow());
        assertTrue(await(second.compareAndSet(KEY, Expected.value(ONE), TWO)).applied());
        assertFalse(await(first.deleteIf(KEY, Expected.version(version))).applied());
        assertTrue(await(first.deleteIf(KEY, Expected.unchanged(await(second.get(KEY)))))
                .applied());
        assertTrue(await(second.putIfAbsent(KEY, ONE)).version() > version);
    }

    @Test
    void concurrentUpdatesThroughAllNodesCountExactly() {
        Merge increment = values -> Optional.of(new byte[] {(byte) (values.isEmpty() ? 1 : values.get(0)[0] + 1)});

        IntStream.range(0, 30)
                .mapToObj(i -> cluster.keyspace(NAME, 1 + i % 3).update(KEY, increment))
                .toList()
                .forEach(Stages::await);

        assertArrayEquals(new byte[] {30}, await(first.get(KEY)).value().orElseThrow());
    }

    @Test
    void aRetryWithTheSameIdHasOneEffectUntilTheKeyHasForgottenIt() {
        WriteId id = first.newWriteId(KEY);
        WriteOptions named = WriteOptions.defaults().withWriteId(id);
        WriteResult written = await(first.put(KEY, ONE, named));
        await(second.put(KEY, TWO));

        assertEquals(written.dot(), await(second.put(KEY, ONE, named)).dot());
        assertEquals(WriteFate.APPLIED, await(second.outcome(KEY, id)));
        IntStream.range(0, 16)
                .forEach(any ->
                        await(second.put(KEY, TWO, WriteOptions.defaults().withWriteId(second.newWriteId(KEY)))));
        assertInstanceOf(OutcomeUnknownException.class, failure(first.put(KEY, ONE, named)));
        assertArrayEquals(TWO, await(first.get(KEY)).value().orElseThrow());
    }

    @Test
    void anExpiredKeyIsAbsent() {
        await(first.put(KEY, ONE, WriteOptions.defaults().withTtlMillis(1_000)));
        assertFalse(await(second.putIfAbsent(KEY, TWO)).applied());

        cluster.advance(Duration.ofSeconds(2));

        assertEquals(Optional.empty(), await(second.get(KEY)).value());
        assertTrue(await(second.putIfAbsent(KEY, TWO)).applied());
    }

    @Test
    void theMinoritySideRefusesAndTheMajorityGoesOn() {
        cluster.isolate(1);
        cluster.advance(Duration.ofSeconds(10));

        assertEquals(
                AnnulusException.Effect.NOT_APPLIED,
                failure(first.put(KEY, ONE)).effect());
        assertInstanceOf(UnavailableException.class, failure(first.get(KEY)));
        assertTrue(await(second.putIfAbsent(KEY, TWO)).applied());
    }

    @Test
    void weakerLevelsAndOtherKeyspacesAreRefusedAtOnce() {
        List<Executable> refused = List.of(
                () -> first.get(KEY, ReadOptions.one()),
                () -> first.get(KEY, ReadOptions.quorum().orElse(ReadOptions.one())),
                () -> first.put(KEY, ONE, WriteOptions.acks(1)),
                () -> first.put(KEY, ONE, WriteOptions.defaults().withSloppy(true)),
                () -> first.firstOwners(2),
                () -> first.counter(KEY).increment(1),
                () -> first.leases().acquire("", "me", LEASE, Duration.ZERO),
                () -> cluster.keyspace("plain").leases(),
                () -> cluster.keyspace("plain").putIfAbsent(KEY, ONE));

        refused.forEach(call -> assertThrows(IllegalArgumentException.class, call));
    }

    @Test
    void aLeaseIsKeptWhileItIsRenewedAndTakenOverWithinTwoDurationsOfItsLoss() {
        Lease held = acquire(first, Duration.ZERO).orElseThrow();
        held.keepAlive();
        assertEquals(Optional.empty(), acquire(second, LEASE.multipliedBy(3)));
        assertTrue(held.isValid());

        cluster.isolate(1);
        Duration cut = cluster.time();
        Lease taken = acquire(second, LEASE.multipliedBy(3)).orElseThrow();

        assertTrue(cluster.time().minus(cut).compareTo(LEASE.multipliedBy(2)) < 0);
        assertTrue(held.lost().toCompletableFuture().isDone());
        assertTrue(taken.token() > held.token());
        assertFalse(await(held.renew()));
    }

    @Test
    void aReleasedLeaseIsFreeAtOnceAndIsNotReportedAsLost() {
        Lease held = acquire(first, Duration.ZERO).orElseThrow();
        assertTrue(await(held.renew()));

        assertTrue(await(held.release()));

        assertTrue(acquire(second, Duration.ZERO).orElseThrow().token() > held.token());
        cluster.advance(LEASE.multipliedBy(2));
        assertFalse(held.isValid() || held.lost().toCompletableFuture().isDone());
    }

    @Test
    void aSingletonMovesWhenItsNodeIsCutOffOrWithdrawsAndNeverRunsTwice() {
        List<String> calls = new ArrayList<>();
        Candidacy one = first.leases().run("job", "test", LEASE, recording("1", calls));
        cluster.advance(LEASE);
        Candidacy two = second.leases().run("job", "test", LEASE, recording("2", calls));
        cluster.advance(LEASE.multipliedBy(3));
        assertEquals(List.of("start 1"), calls);

        cluster.isolate(1);
        cluster.advance(LEASE.multipliedBy(2));
        cluster.heal();
        cluster.advance(LEASE.multipliedBy(3));
        assertEquals(List.of("start 1", "stop 1", "start 2"), calls);

        assertTrue(await(two.withdraw()));
        cluster.advance(LEASE.dividedBy(2));
        assertTrue(await(one.withdraw()));
        cluster.advance(LEASE.multipliedBy(3));
        assertEquals(List.of("start 1", "stop 1", "start 2", "stop 2", "start 1", "stop 1"), calls);
    }

    @Test
    void aSingletonThatFailsToStartLeavesTheLeaseToAnotherNode() {
        List<String> calls = new ArrayList<>();
        first.leases().run("job", "test", LEASE, recording("broken", calls));
        cluster.advance(LEASE.dividedBy(2));
        second.leases().run("job", "test", LEASE, recording("2", calls));

        cluster.advance(LEASE.multipliedBy(4));

        assertEquals(List.of("start broken", "start 2"), calls);
    }

    @Test
    void aSingletonThatWithdrawsWhileItStartsIsStoppedAndReleasesItsLease() {
        List<String> calls = new ArrayList<>();
        List<Candidacy> own = new ArrayList<>();
        own.add(first.leases().run("job", "test", LEASE, new Singleton() {
            @Override
            public void start(long token) {
                own.get(0).withdraw();
            }

            @Override
            public void stop() {
                calls.add("stop");
            }
        }));

        cluster.advance(LEASE.dividedBy(2));

        assertEquals(List.of("stop"), calls);
        assertTrue(acquire(second, Duration.ZERO).isPresent());
    }

    private static Singleton recording(String name, List<String> calls) {
        return new Singleton() {
            @Override
            public void start(long token) {
                calls.add("start " + name);
                if (name.equals("broken")) {
                    throw new NoClassDefFoundError("This singleton fails on purpose.");
                }
            }

            @Override
            public void stop() {
                calls.add("stop " + name);
            }
        };
    }

    private static Optional<Lease> acquire(Keyspace keyspace, Duration wait) {
        return await(keyspace.leases().acquire("job", "test", LEASE, wait));
    }

    private static AnnulusException failure(CompletionStage<?> stage) {
        return assertInstanceOf(AnnulusException.class, failureOf(stage));
    }
}
