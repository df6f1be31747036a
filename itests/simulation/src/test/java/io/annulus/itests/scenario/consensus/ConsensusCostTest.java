package io.annulus.itests.scenario.consensus;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.message.BallotReply;
import io.annulus.spi.runtime.Cancellable;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The round trips and bytes of linearizable operations. */
class ConsensusCostTest {
    private static final byte[] KEY = bytes("key");
    private static final String LARGE = "x".repeat(100_000);

    private final SimulatedRing ring = LinearizableRings.formed(4);
    private final List<Integer> owners = ring.owners(KEY);
    private int replies;
    private long bytesFromOthers;

    @Test
    void aLockAndUnlockTakeFourRoundTripsAlsoForANewName() {
        lockAndUnlock("job");
        lockAndUnlock("job");

        countRepliesTo(1);
        lockAndUnlock("job");
        assertEquals(4 * 3, replies);

        countRepliesTo(1);
        lockAndUnlock("other");
        assertEquals(4 * 3, replies);
    }

    @Test
    void aLockAndUnlockInQuickSuccessionTakeTwoRoundTripsAndAQuarter() {
        Runnable cycle = () -> assertTrue(ring.await(ring.acquire(1, "job", Duration.ofSeconds(10), Duration.ZERO)
                .orElseThrow()
                .release()));
        lockAndUnlock("job");
        countRepliesTo(1);

        IntStream.range(0, 41).forEach(any -> cycle.run());
        ring.seconds(1);

        assertEquals((4 + 40 * 9 / 4) * 3, replies);
    }

    @Test
    void aReadOnAnotherNodeSettlesAChainedWriteThatOneOwnerHolds() {
        int writer = owners.get(0);
        IntStream.range(0, 3).forEach(i -> ring.put(writer, KEY, "old", WriteOptions.defaults()));
        Cancellable cut = ring.isolate(writer);
        ring.keyspace(writer).put(KEY, bytes("new"), WriteOptions.defaults().withTimeoutMillis(100));
        ring.seconds(1);

        assertEquals("old", ring.get(owners.get(1), "key"));
        cut.cancel();
        ring.isolate(owners.get(2));
        ring.seconds(10);

        assertEquals("old", ring.get(writer, "key"));
    }

    @Test
    void anOwnerReadsAndOverwritesALargeValueWithoutFetchingIt() {
        put(LARGE);
        countRepliesTo(owners.get(0));

        assertEquals(LARGE, ring.get(owners.get(0), "key"));
        put("small");

        assertEquals(2 + 2 * 3, replies);
        assertTrue(bytesFromOthers < 1_000, bytesFromOthers + " bytes");
    }

    @Test
    void anotherNodeFetchesItOnce() {
        int other = ring.except(owners).get(0);
        put(LARGE);
        ring.get(other, "key");
        ring.seconds(1);
        countRepliesTo(other);

        assertEquals(LARGE, ring.get(other, "key"));
        ring.seconds(1);

        assertEquals(LARGE.length(), bytesFromOthers, 1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 50_000})
    void anOwnerThatMissedAWriteReadsAndKeepsItsValue(int length) {
        String latest = "y".repeat(length);
        int behind = owners.get(1);
        put(LARGE);
        Cancellable cut = ring.isolate(behind);
        put(latest);
        cut.cancel();

        ring.await(ring.keyspace(behind).putIfAbsent(KEY, bytes("refused")));

        ring.all().forEach(node -> assertEquals(latest, ring.get(node, "key")));
    }

    @Test
    void aReadOutlivesTheOwnerThatWasToSendTheValue() {
        int other = ring.except(owners).get(0);
        put(LARGE);
        for (int owner : owners) {
            ring.get(other, "key");
            Cancellable cut = ring.isolate(owner);
            assertEquals(LARGE, ring.get(other, "key"));
            cut.cancel();
        }
    }

    @Test
    void frequentReadsAskOnlyAMajority() {
        put("small");
        countRepliesTo(owners.get(0));

        for (int i = 0; i < 100; i++) {
            assertEquals("small", ring.get(owners.get(0), "key"));
        }

        assertEquals(2 * 100, replies, 30);
    }

    private void put(String value) {
        ring.put(owners.get(0), KEY, value, WriteOptions.defaults());
        ring.seconds(1);
    }

    private void lockAndUnlock(String name) {
        assertTrue(ring.await(ring.acquire(1, name, Duration.ofSeconds(10), Duration.ZERO)
                .orElseThrow()
                .release()));
        ring.seconds(1);
    }

    private void countRepliesTo(int node) {
        replies = 0;
        bytesFromOthers = 0;
        ring.world.network().deliverOnly((from, message) -> {
            if (message instanceof BallotReply reply) {
                replies++;
                bytesFromOthers += from.node().equals(ring.id(node)) ? 0 : reply.record().length;
            }
            return true;
        });
    }
}
