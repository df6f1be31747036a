package io.annulus.itests.scenario.ring;

import static io.annulus.itests.scenario.FilledKeys.assertFilled;
import static io.annulus.itests.scenario.FilledKeys.fill;
import static io.annulus.itests.scenario.FilledKeys.key;
import static io.annulus.itests.scenario.FilledKeys.lsm;
import static io.annulus.itests.scenario.FilledKeys.token;
import static io.annulus.rig.sim.SimulatedRing.KEYSPACE;
import static io.annulus.rig.sim.TestData.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.CleanupStatus;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.Token;
import io.annulus.itests.scenario.FilledKeys;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.message.CopyReply;
import io.annulus.spi.message.CopyRequest;
import io.annulus.spi.message.HintOffer;
import io.annulus.spi.message.MoveReply;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.Verb;
import io.annulus.spi.message.WriteRequest;
import io.annulus.spi.ring.Movement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Former owners drop what they gave away, and nothing that is still needed. */
@Tag("slow")
class CleanupTest {

    private static final int KEYS = 60;
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private SimulatedRing cluster;

    @ParameterizedTest
    @ValueSource(ints = {60, 3_000})
    void diskSpaceComesBackAfterAJoin(int valueBytes) {
        cluster = SimulatedRing.of(3).storage(StoreKind.LSM::useIn).start();
        fill(cluster, 200, valueBytes);
        long before = dataBytes(1) + dataBytes(2) + dataBytes(3);
        cluster.addSpares(3);

        cluster.change(cluster.joining(4), cluster.joining(5), cluster.joining(6));

        cluster.until("the disks to shrink", () -> dataBytes(1) + dataBytes(2) + dataBytes(3) < 0.65 * before);
        awaitExactlyOwned(200);
        assertFilled(cluster, 1, 200);
    }

    @Test
    void aNodeThatHasLeftKeepsNothing() {
        filled(StoreKind.LSM);

        cluster.change(new RingChange.Leave(cluster.id(4)));

        cluster.until("an empty disk", () -> dataBytes(4) == 0);
        awaitExactlyOwned(KEYS);
    }

    @Test
    void aLowerWeightAndFewerCopiesGiveSpaceBack() {
        filled(StoreKind.MAP);

        cluster.change(cluster.reweighing(4, 10));
        awaitExactlyOwned(KEYS);
        cluster.change(new RingChange.Alter(new KeyspaceQuorum(KEYSPACE, 1, 1, 1)));
        awaitExactlyOwned(KEYS);

        assertEquals(
                KEYS,
                cluster.running().stream()
                        .mapToInt(i -> cluster.table(i).keys().size())
                        .sum());
        assertFilled(cluster, 1, KEYS);
    }

    @Test
    void aJoinThatIsCancelledLeavesNothingBehind() {
        filled(StoreKind.MAP);
        cluster.addSpares(1);
        cluster.world
                .network()
                .deliverOnly((from, message) ->
                        !(message instanceof MoveReply && from.node().equals(cluster.id(5))));
        cluster.commit(cluster.joining(5));
        cluster.until("some copies", () -> !cluster.table(5).keys().isEmpty());

        cluster.await(cluster.topology(1)
                .cancel(Movement.of(cluster.ring(1)).orElseThrow().id()));

        cluster.awaitSettled();
        awaitExactlyOwned(KEYS);
    }

    @Test
    void itGoesOnAfterPowerCutsOfFormerAndPresentOwners() {
        filled(StoreKind.LSM);
        cluster.drop(Verb.HANDOVER_REPLY);
        cluster.change(new RingChange.Leave(cluster.id(4)));

        for (int node : List.of(4, 2, 4)) {
            cluster.until("a clean-up", () -> cluster.repairs(4).cleanup().pending() > 0);
            cluster.powerCycle(node);
        }
        cluster.deliverAll();
        cluster.until("the drop", () -> cluster.table(4).keys().isEmpty());
        cluster.powerCycle(4);

        cluster.until("an empty disk", () -> dataBytes(4) == 0);
        awaitExactlyOwned(KEYS);
    }

    @Test
    void anArcIsKeptWhileOneOfItsOwnersIsDown() {
        filled(StoreKind.MAP);
        Set<String> held = cluster.table(4).keys();
        cluster.drop(Verb.HANDOVER_REPLY);
        cluster.change(new RingChange.Leave(cluster.id(4)));
        cluster.node(3).crash();
        cluster.deliverAll();

        cluster.world.runFor(A_WHILE.multipliedBy(3));
        assertEquals(held, cluster.table(4).keys());
        CleanupStatus waiting = cluster.repairs(4).cleanup();
        assertTrue(waiting.pending() > 0 && waiting.problem().contains("n3 is down"), waiting.toString());

        cluster.restart(3);
        awaitExactlyOwned(KEYS);
    }

    @Test
    void onceTheJobHasEndedTheStatusCountsItsArcsWithoutAProblem() {
        filled(StoreKind.MAP);
        cluster.drop(Verb.HANDOVER_REPLY);
        cluster.change(cluster.reweighing(4, 0));
        cluster.commit(new RingChange.Alter(new KeyspaceQuorum(KEYSPACE, 2, 2, 2)));
        cluster.until("the next job", () -> Movement.of(cluster.ring(4)).isPresent());
        cluster.drop(Verb.RING_VOTE_REQUEST);
        cluster.until(
                "the wait for the job",
                () -> cluster.repairs(4).cleanup().problem().contains("until the job"));
        cluster.deliverAll();
        cluster.until("the end of the job", () -> Movement.of(cluster.ring(4)).isEmpty());

        cluster.until("the drop", () -> {
            CleanupStatus status = cluster.repairs(4).cleanup();
            boolean isDropped = status.dropped() > 0;
            assertTrue(isDropped || status.pending() > 0 && status.problem().isEmpty(), status.toString());
            return isDropped;
        });
    }

    /** The movement does not wait for an old owner that is down, and its hints never arrive. */
    @Test
    void aWriteThatOnlyTheFormerOwnerAcknowledgedIsHandedOver() {
        filled(StoreKind.MAP);
        String key = IntStream.range(KEYS, 2 * KEYS)
                .mapToObj(FilledKeys::key)
                .filter(any -> cluster.owners(bytes(any)).contains(4))
                .findFirst()
                .orElseThrow();
        cluster.world
                .network()
                .deliverOnly((from, message) -> !(from.node().equals(cluster.id(4))
                        && (message instanceof WriteRequest || message instanceof HintOffer)));
        cluster.put(4, key, "value", WriteOptions.acks(1).withSloppy(false));
        cluster.node(4).crash();
        cluster.until("n4 to be missed", () -> cluster.annulus(1).status().membersUp() == 3);
        cluster.commit(cluster.reweighing(4, 0));
        cluster.until(
                "the switch", () -> Movement.of(cluster.ring(1)).orElseThrow().phase() == Movement.Phase.SWITCHED);
        assertInstanceOf(ReadResult.Absent.class, cluster.get(1, key, ReadOptions.all()));

        cluster.restart(4);
        cluster.until("the drop", () -> cluster.table(4).keys().isEmpty());

        assertTrue(IntStream.of(1, 2, 3).allMatch(i -> cluster.table(i).keys().contains(key)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void arcsThatMoveBackDuringTheCleanupAreWholeAgain(int moment) {
        filled(StoreKind.LSM);
        cluster.change(cluster.reweighing(4, 0));
        cluster.await(cluster.topology(1).add(cluster.reweighing(4, 100)));
        cluster.until(
                "the clean-up",
                () -> moment == 2
                        ? cluster.repairs(4).cleanup().dropped() > 0
                        : cluster.repairs(4).cleanup().pending() > 0);
        cluster.world.runFor(Duration.ofMillis(moment == 1 ? 100 : 0));

        CompletionStage<RingJob> back = cluster.topology(1).commit(true);
        for (int i = KEYS; i < 2 * KEYS; i++) {
            cluster.put(1, key(i), "value", WriteOptions.all());
        }
        cluster.await(back);

        cluster.awaitSettled();
        awaitExactlyOwned(2 * KEYS);
        cluster.powerCycle(4);
        awaitExactlyOwned(2 * KEYS);
    }

    @Test
    void aDeleteThatWasPurgedMeanwhileStaysWhenItsArcMovesBack() {
        TombstoneConfig soon = new TombstoneConfig(8_000, 6_000, Integer.MAX_VALUE);
        cluster = SimulatedRing.of(4)
                .storage(StoreKind.LSM::useIn)
                .tombstones(soon)
                .start();
        fill(cluster, 20, 0);
        cluster.change(cluster.reweighing(4, 0));
        awaitExactlyOwned(20);
        for (int i = 0; i < 20; i++) {
            Context seen = cluster.get(1, key(i), ReadOptions.all()).context();
            cluster.await(cluster.keyspace(1)
                    .delete(key(i).getBytes(UTF_8), WriteOptions.all().withContext(seen)));
        }
        awaitExactlyOwned(0);
        cluster.powerCycle(4);

        cluster.change(cluster.reweighing(4, 100));

        for (int i = 0; i < 20; i++) {
            assertInstanceOf(ReadResult.Absent.class, cluster.get(4, key(i), ReadOptions.all()));
        }
    }

    /** A node with an older ring may still repair from it, and must not take the empty pages for proof. */
    @Test
    void aFormerOwnerDoesNotCountAsASource() {
        filled(StoreKind.MAP);
        cluster.change(cluster.reweighing(4, 0));
        List<ReplicaStatus> answers = new ArrayList<>();
        cluster.world.network().deliverOnly((from, message) -> {
            if (message instanceof CopyReply reply && reply.requestId() == 7) {
                answers.add(reply.status());
            }
            return true;
        });
        Token token = token(key(0));
        CopyRequest request = new CopyRequest(
                7,
                1,
                KEYSPACE,
                token,
                Optional.empty(),
                token,
                Optional.empty(),
                new CopyRequest.Held(0, 0, List.of()),
                4096);

        cluster.node(1).run(() -> cluster.node(1).messenger().send(SimulatedWorld.endpoint(4), request));
        cluster.until("an answer", () -> !answers.isEmpty());

        assertEquals(ReplicaStatus.NOT_ADMITTED, answers.get(0));
    }

    @Test
    void fewerCopiesInSomeConfigurationsDropNothing() {
        filled(StoreKind.MAP);
        Set<String> held = cluster.table(1).keys();

        for (int i : List.of(1, 2)) {
            cluster.edit(i, "annulus.keyspace-default/copies=1");
            cluster.awaitAllUp();
        }
        cluster.world.runFor(A_WHILE);

        assertEquals(held, cluster.table(1).keys());
    }

    private void filled(StoreKind store) {
        cluster = SimulatedRing.of(4).storage(store::useIn).start();
        fill(cluster, KEYS, 300);
    }

    /** Waits until each node stores the keys that it owns, and no others. */
    private void awaitExactlyOwned(int keys) {
        for (int i : cluster.running()) {
            Set<String> owned = IntStream.range(0, keys)
                    .mapToObj(FilledKeys::key)
                    .filter(key -> cluster.owners(bytes(key)).contains(i))
                    .collect(Collectors.toSet());
            cluster.until("n" + i + " to store only and all its keys", () -> {
                cluster.world.runFor(Duration.ofMillis(200));
                return cluster.table(i).keys().equals(owned);
            });
        }
    }

    private long dataBytes(int i) {
        return lsm(cluster, i).files().contents().entrySet().stream()
                .filter(file ->
                        file.getKey().contains("sstables/") || file.getKey().contains("values/"))
                .filter(file -> !lsm(cluster, i).isInternal(file.getKey()))
                .mapToLong(file -> file.getValue().length)
                .sum();
    }
}
