package io.annulus.testkit.consensus;

import static io.annulus.testkit.consensus.Cluster.bytes;
import static io.annulus.testkit.consensus.Cluster.keys;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.Expected;
import io.annulus.api.Lease;
import io.annulus.api.LeaseHolder;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.consensus.LeaseKeys;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases beside users' keys at feature level 2, and while the level rises. */
class LeaseUpgradeTest {
    private static final Duration LEASE = Duration.ofSeconds(4);
    private static final byte[] KEY = bytes("lease/job");
    private static final byte[] VALUE = bytes("900 EUR");

    private int supported = FeatureLevel.SECOND;
    private final Cluster cluster =
            new Cluster(new SimulatedWorld(Long.getLong("annulus.seed", 1)), "n", 3, 0, new Seams() {
                @Override
                public int featureLevel(SimulatedNode node, int highest) {
                    return supported;
                }
            });
    private final SimulatedAnnulus first = cluster.members.get(0);
    private final SimulatedAnnulus second = cluster.members.get(1);

    @Test
    void atLevelTwoALeaseIsHiddenAndNoWriteReplacesIt() {
        Lease lease = cluster.acquire(first, "job", LEASE, Duration.ZERO).orElseThrow();
        cluster.await(keys(second).put(bytes("lease/flat"), VALUE));

        assertEquals(Optional.empty(), cluster.await(keys(second).get(KEY)).value());
        assertEquals(List.of("lease/flat"), iterated(Cursor.start()));
        assertEquals(List.of("lease/flat"), iterated(Cursor.start().keysOnly()));
        assertEquals(
                1,
                cluster.await(keys(second).records().read(Cursor.start()))
                        .items()
                        .size());
        for (String how : List.of("put", "putIfAbsent", "update", "delete")) {
            assertRefused(write(how), "kv:upgrade --commit");
        }
        assertRefused(keys(second).leases().acquire("flat", "me", LEASE, Duration.ZERO), "kv:upgrade --commit");
        long version = cluster.await(keys(second).leases().list()).get(0).version();
        assertRefused(keys(second).compareAndSet(KEY, Expected.version(version), VALUE), "kv:upgrade --commit");
        assertTrue(cluster.await(lease.renew()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "putIfAbsent", "update"})
    void aWriteMovesALeaseFromBeforeTheUpgradeWhichKeepsItsHolderAndToken(String how) {
        upgradeNodes();
        Lease lease = cluster.acquire(first, "job", Duration.ofSeconds(30), Duration.ZERO)
                .orElseThrow();
        cluster.await(second.topology().orElseThrow().commitUpgrade());

        cluster.await(write(how));

        assertEquals(Optional.empty(), cluster.acquire(second, "job", LEASE, LEASE));
        assertTrue(cluster.await(lease.renew()));
        assertEquals(
                List.of(lease.token()),
                cluster.await(keys(second).leases().list()).stream()
                        .map(LeaseHolder::token)
                        .toList());
        assertTrue(cluster.await(lease.release()));
        assertTrue(cluster.acquire(second, "job", LEASE, Duration.ZERO)
                        .orElseThrow()
                        .token()
                > lease.token());
        assertArrayEquals(VALUE, cluster.await(keys(first).get(KEY)).value().orElseThrow());
        assertEquals(List.of("lease/job"), iterated(Cursor.start().keysOnly()));
    }

    @Test
    void eachNameHasOneHolderWhileTheLevelRises() {
        upgradeNodes();
        cluster.members.forEach(member -> cluster.acquire(member, "registers " + member.node(), LEASE, Duration.ZERO));
        Map<String, List<Lease>> granted = new TreeMap<>();
        second.topology().orElseThrow().commitUpgrade();
        for (int i = 0;
                cluster.members.stream().anyMatch(member -> Cluster.ring(member).featureLevel() < supported);
                i++) {
            assertTrue(i < 1_000, "the level does not rise");
            List<Lease> holders = new ArrayList<>();
            granted.put("job" + i, holders);
            for (SimulatedAnnulus member : cluster.members) {
                keys(member)
                        .leases()
                        .acquire("job" + i, "me", LEASE, Duration.ofSeconds(6))
                        .thenAccept(lease -> {
                            lease.ifPresent(Lease::keepAlive);
                            lease.ifPresent(holders::add);
                        });
            }
            cluster.world.runFor(Duration.ofMillis(4));
        }
        cluster.seconds(7);

        granted.forEach((name, holders) ->
                assertEquals(List.of(true), holders.stream().map(Lease::isValid).toList(), name));
    }

    @Test
    void anImportAtLevelTwoIsRefusedBesideAnEarlierReleaseAndOtherwiseKeepsTokensRising() {
        Cluster source = new Cluster(cluster.world, "source", 1, 0, Seams.NONE);
        SimulatedAnnulus origin = source.members.get(0);
        long token = source.acquire(origin, "job", LEASE, Duration.ZERO)
                .orElseThrow()
                .token();
        source.await(keys(origin).put(VALUE, VALUE));
        List<StoredRecord> export =
                source.await(keys(origin).records().read(Cursor.start())).items();

        assertRefused(keys(first).records().overwrite(export), "earlier release");
        assertEquals(List.of(), iterated(Cursor.start()));

        upgradeNodes();
        cluster.await(keys(first).records().overwrite(export)).forEach(KeyResult::orElseThrow);
        assertEquals(FeatureLevel.SECOND, Cluster.ring(first).featureLevel());
        assertTrue(cluster.acquire(second, "job", LEASE, Duration.ZERO)
                        .orElseThrow()
                        .token()
                > token);
    }

    @Test
    void aUserCannotWriteTheStoredFormOfALease() {
        byte[] claim = ByteBuffer.allocate(LeaseKeys.CLAIM_HEADER_BYTES)
                .put(LeaseKeys.CLAIM_FORMAT)
                .putLong(1)
                .putLong(1_000)
                .array();

        assertRefused(keys(first).put(LeaseKeys.reserved("job"), VALUE), "stored form");
        assertRefused(keys(first).put(KEY, claim), "stored form");
        assertRefused(keys(first).update(KEY, old -> Optional.of(claim)), "stored form");
        assertEquals(List.of(), cluster.await(keys(first).leases().list()));
    }

    private CompletionStage<?> write(String how) {
        return switch (how) {
            case "put" -> keys(second).put(KEY, VALUE);
            case "putIfAbsent" -> keys(second).putIfAbsent(KEY, VALUE);
            case "update" -> keys(second).update(KEY, old -> Optional.of(VALUE).filter(any -> old.isEmpty()));
            default -> keys(second).delete(KEY, WriteOptions.defaults());
        };
    }

    private void upgradeNodes() {
        supported = FeatureLevel.THIRD;
        Cluster.nodes(cluster.members).forEach(SimulatedNode::stop);
        Cluster.nodes(cluster.members).forEach(SimulatedNode::restart);
        cluster.seconds(6);
    }

    private List<String> iterated(Cursor cursor) {
        return cluster.await(keys(second).iterate(cursor, ReadOptions.quorum())).items().stream()
                .map(item -> new String(item.key(), StandardCharsets.UTF_8))
                .toList();
    }

    private void assertRefused(CompletionStage<?> stage, String text) {
        AnnulusException refusal = assertInstanceOf(
                AnnulusException.class,
                assertThrows(CompletionException.class, () -> cluster.await(stage))
                        .getCause());
        assertEquals(AnnulusException.Effect.NOT_APPLIED, refusal.effect());
        assertTrue(refusal.getMessage().contains(text), refusal.getMessage());
    }
}
