package io.annulus.itests.scenario.consensus;

import static io.annulus.itests.scenario.consensus.LinearizableRings.formed;
import static io.annulus.itests.scenario.consensus.LinearizableRings.linearizable;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.Lease;
import io.annulus.api.LeaseHolder;
import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.ring.Ring;
import io.annulus.internal.LeaseKeys;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import io.annulus.spi.message.BallotRequest;
import io.annulus.spi.message.RingVoteRequest;
import io.annulus.spi.message.ScanRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.RingService;
import io.annulus.testkit.wiring.Seams;
import io.annulus.versioning.RecordVersioning;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Claims that an earlier release has left under {@code lease/NAME}. */
@Tag("slow")
class LeaseSweepTest {
    private static final Duration LEASE = Duration.ofSeconds(4);
    private static final Duration OLD_LEASE = Duration.ofSeconds(60);
    private static final String SWEPT = Definitions.LEASES_SWEPT.name();
    private static final byte[] KEY = bytes("lease/job");
    private static final byte[] VALUE = bytes("900 EUR");
    private static final long OLD_VERSION = (1L << KeyBallot.COUNTER_BITS) + 400;

    private final Map<SimulatedNode, RingService> services = new HashMap<>();
    private final SimulatedRing cluster =
            formed(linearizable(3).featureLevel(FeatureLevel.FOURTH).seams(new Seams() {
                @Override
                public RingService rings(SimulatedNode node, RingService real) {
                    services.put(node, real);
                    return real;
                }
            }));

    @Test
    void aNewRingNeedsNoSweep() {
        assertEquals(Optional.of("0"), AgreedValues.of(cluster.ring(1)).get(SWEPT));
    }

    @Test
    void theSweepMovesEveryClaimWithItsTokenAndNoValueOfAUser() {
        List<String> names = IntStream.range(0, 700).mapToObj(i -> "job" + i).toList();
        names.forEach(name -> storeClaim(name, 0));
        storeClaim("renewed", 77);
        cluster.await(cluster.keyspace(2).put(KEY, VALUE));

        forgetSweep();
        awaitSweep();

        names.forEach(name -> assertEquals(OLD_VERSION, tokenOf(name)));
        assertEquals(77, tokenOf("renewed"));
        assertEquals(List.of("lease/job"), iterated(Cursor.start()));
        assertTrue(cluster.table(1)
                .read(LeaseKeys.shared("renewed"))
                .filter(new RecordVersioning()::isTombstone)
                .isPresent());
    }

    @Test
    void aClaimOutlastsTheRaiseOfAStoredRing() {
        storeClaim("job", 0);
        cluster.stopAtLevel(2);
        cluster.start(1, 2, 3);

        assertOneHolderAfterTheOldOne("job");
        assertTrue(isSwept());
    }

    /** Owners on copied directories refuse a move at first. */
    @Test
    void aClaimIsListedAtOnceAfterARestoreOfAStoredRing() {
        storeClaim("job", 0);
        cluster.stopAtLevel(2);
        cluster.backUp();
        cluster.restoreAll();
        cluster.awaitSteady();

        assertEquals(
                List.of(OLD_VERSION),
                cluster.await(cluster.keyspace(2).leases().list()).stream()
                        .map(LeaseHolder::token)
                        .toList());
        awaitSweep();
        assertEquals(OLD_VERSION, tokenOf("job"));
    }

    @Test
    void aClaimCountsAndIsHiddenBeforeTheSweep() {
        List.of("job", "asked", "listed").forEach(name -> storeClaim(name, 0));
        assertEquals(List.of(), iterated(Cursor.start()));
        assertEquals(List.of(), iterated(Cursor.start().keysOnly()));
        assertEquals(
                Optional.empty(), cluster.await(cluster.keyspace(2).get(KEY)).value());
        cluster.world
                .network()
                .deliverOnly((from, message) ->
                        !(message instanceof ScanRequest && from.node().equals(cluster.id(1))));
        forgetSweep();

        assertEquals(Optional.empty(), cluster.acquire(2, "job", LEASE, LEASE));
        assertEquals(OLD_VERSION, tokenOf("asked"));
        assertEquals(
                List.of("asked", "job", "listed"),
                cluster.await(cluster.keyspace(2).leases().list()).stream()
                        .map(LeaseHolder::name)
                        .toList());
        assertFalse(isSwept());
    }

    @ParameterizedTest
    @CsvSource({"put, false", "putIfAbsent, false", "update, false", "putIfAbsent, true", "update, true"})
    void aWriteOfTheSharedKeyEndsNoLease(String how, boolean isSwept) {
        storeClaim("job", 0);
        if (!isSwept) {
            cluster.drop(Verb.SCAN_REQUEST);
            forgetSweep();
        }

        cluster.await(write(how));

        assertArrayEquals(
                VALUE, cluster.await(cluster.keyspace(1).get(KEY)).value().orElseThrow());
        assertEquals(
                isSwept ? Optional.empty() : Optional.of(OLD_VERSION),
                cluster.await(cluster.keyspace(3).leases().holder("job")).map(LeaseHolder::token));
    }

    /** The shared key has the tombstone of a lease whose token came from a clock that has been set back since. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tokensRiseAboveThoseOfTheSharedKey(boolean isSwept) {
        long timestamp = (cluster.node(1).clock().millis() + Duration.ofHours(5).toMillis()) << 16;
        store("job", Optional.empty(), timestamp);
        if (!isSwept) {
            cluster.drop(Verb.SCAN_REQUEST);
        }
        forgetSweep();
        cluster.seconds(5);
        assertEquals(isSwept, isSwept());

        assertTrue(cluster.acquire(2, "job", LEASE, LEASE).orElseThrow().token() > (1L << 62) + timestamp);
    }

    /** The power fails at one message of the sweep after the other, up to its vote. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("thorough")
    void aCrashInTheSweepGivesNoSecondHolderAndNoLowerToken(boolean cutsAll) {
        boolean hasEnded = false;
        for (int step = 1; !hasEnded; step++) {
            String name = "job" + step;
            storeClaim(name, 0);
            forgetSweep();
            int[] left = {step};
            byte[] shared = LeaseKeys.shared(name);
            byte[] reserved = LeaseKeys.reserved(name);
            cluster.world
                    .network()
                    .deliverOnly((from, message) -> !(message instanceof RingVoteRequest
                                    || message instanceof BallotRequest ballot
                                            && (Arrays.equals(ballot.key(), shared)
                                                    || Arrays.equals(ballot.key(), reserved)))
                            || --left[0] > 0);
            cluster.until(() -> left[0] <= 0 || isSwept());
            hasEnded = left[0] > 0;
            if (cutsAll) {
                cluster.powerCycleAll();
            } else {
                cluster.powerCycle(1);
            }
            cluster.deliverAll();
            cluster.awaitSteady();
            if (step % 2 == 0) {
                awaitSweep();
            }

            assertOneHolderAfterTheOldOne(name);
            awaitSweep();
            assertTrue(!hasEnded || step > 10, "the sweep took only " + step + " messages");
        }
    }

    @Test
    void aUserCannotWriteTheStoredFormOfALease() {
        byte[] claim = ByteBuffer.allocate(LeaseKeys.CLAIM_HEADER_BYTES)
                .put(LeaseKeys.CLAIM_FORMAT)
                .putLong(1)
                .putLong(1_000)
                .array();

        assertRefused(cluster.keyspace(1).put(LeaseKeys.reserved("job"), VALUE), "stored form");
        assertRefused(cluster.keyspace(1).put(KEY, claim), "stored form");
        assertRefused(cluster.keyspace(1).update(KEY, old -> Optional.of(claim)), "stored form");
        assertEquals(List.of(), cluster.await(cluster.keyspace(1).leases().list()));
    }

    private void assertOneHolderAfterTheOldOne(String name) {
        long beganNanos = cluster.world.nanos();
        List<Lease> granted = new ArrayList<>();
        List<CompletionStage<Void>> contenders = cluster.founders().stream()
                .map(node -> cluster.keyspace(node)
                        .leases()
                        .acquire(name, "new", OLD_LEASE, OLD_LEASE.plusSeconds(20))
                        .thenAccept(lease -> lease.ifPresent(granted::add)))
                .toList();
        assertEquals(OLD_VERSION, tokenOf(name), name);
        cluster.until(() -> !granted.isEmpty());
        assertTrue(cluster.secondsSince(beganNanos) > OLD_LEASE.toSeconds(), name);
        contenders.forEach(cluster::await);

        assertEquals(1, granted.size(), name);
        assertTrue(granted.get(0).token() > OLD_VERSION, name);
        cluster.await(granted.get(0).release());
    }

    /** @param token 0 if it is the version, as before a first renewal */
    private void storeClaim(String name, long token) {
        byte[] claim = ByteBuffer.allocate(LeaseKeys.CLAIM_HEADER_BYTES)
                .put(LeaseKeys.CLAIM_FORMAT)
                .putLong(token)
                .putLong(OLD_LEASE.toMillis())
                .putLong(7)
                .array();
        store(name, Optional.of(claim), cluster.node(1).clock().millis() << 16);
    }

    private void store(String name, Optional<byte[]> value, long timestamp) {
        KeyBallot ballot = new KeyBallot(OLD_VERSION, 1);
        byte[] record = new RecordVersioning()
                .encode(new AcceptorState(
                        ballot, ballot, new KeyValue(value, OLD_VERSION, timestamp, 0, RecentWrites.NONE)));
        cluster.founders().forEach(node -> cluster.table(node).append(LeaseKeys.shared(name), record));
    }

    /** Leaves the ring as the last release had it. */
    private void forgetSweep() {
        Ring next = cluster.call(
                2,
                done -> services.get(cluster.node(2))
                        .agree(ring -> AgreedValues.of(ring).without(SWEPT), done));
        cluster.untilAll("the ring", node -> cluster.ring(node).epoch() >= next.epoch());
    }

    private boolean isSwept() {
        return cluster.founders().stream()
                .allMatch(node -> AgreedValues.of(cluster.ring(node)).get(SWEPT).isPresent());
    }

    private void awaitSweep() {
        cluster.until("the sweep", this::isSwept);
    }

    private long tokenOf(String name) {
        return cluster.await(cluster.keyspace(3).leases().holder(name))
                .orElseThrow()
                .token();
    }

    private CompletionStage<?> write(String how) {
        return switch (how) {
            case "put" -> cluster.keyspace(2).put(KEY, VALUE);
            case "putIfAbsent" -> cluster.keyspace(2).putIfAbsent(KEY, VALUE);
            default -> cluster.keyspace(2).update(KEY, old -> Optional.of(VALUE).filter(any -> old.isEmpty()));
        };
    }

    private List<String> iterated(Cursor cursor) {
        List<String> keys = new ArrayList<>();
        for (Optional<Cursor> next = Optional.of(cursor); next.isPresent(); ) {
            Chunk<Item> page = cluster.await(cluster.keyspace(2).iterate(next.get(), ReadOptions.quorum()));
            page.items().forEach(item -> keys.add(new String(item.key(), StandardCharsets.UTF_8)));
            next = page.next();
        }
        return keys;
    }

    private void assertRefused(CompletionStage<?> stage, String text) {
        AnnulusException refusal = assertInstanceOf(AnnulusException.class, cluster.failure(stage));
        assertEquals(AnnulusException.Effect.NOT_APPLIED, refusal.effect());
        assertTrue(refusal.getMessage().contains(text), refusal.getMessage());
    }
}
