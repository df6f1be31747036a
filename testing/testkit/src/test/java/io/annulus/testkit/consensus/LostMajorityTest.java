package io.annulus.testkit.consensus;

import static io.annulus.testkit.consensus.Cluster.bytes;
import static io.annulus.testkit.consensus.Cluster.hasProblem;
import static io.annulus.testkit.consensus.Cluster.id;
import static io.annulus.testkit.consensus.Cluster.keys;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.DoubtReport;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.repair.Repairs;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.Topology;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LostMajorityTest {
    private static final String KEY = "balance";

    private final Cluster cluster = new Cluster(5, 0);
    private final List<SimulatedAnnulus> owners = cluster.owners(KEY);
    private final List<SimulatedAnnulus> lost = owners.subList(0, 2);
    private final List<SimulatedAnnulus> survivors = cluster.except(lost);
    private final SimulatedAnnulus at = survivors.get(0);

    enum Loss {
        REMOVED_TOGETHER,
        REMOVED_IN_TURN,
        REBUILT_IN_TURN
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void aKeyIsInDoubtUntilTheLossIsAccepted(Loss loss) {
        String other = IntStream.range(0, 100)
                .mapToObj(number -> "other" + number)
                .filter(key -> !cluster.owners(key).containsAll(lost))
                .findFirst()
                .orElseThrow();
        cluster.await(keys(at).put(bytes(other), bytes("kept")));
        cluster.await(keys(at).put(bytes(KEY), bytes("1")));

        lose(loss);

        assertInDoubt(at);
        survivors.forEach(node -> assertTrue(hasProblem(node, "doubt")));
        assertArrayEquals(
                bytes("kept"), cluster.await(keys(at).get(bytes(other))).value().orElseThrow());
        DoubtReport listed = cluster.repairs(at, Repairs::doubts);
        assertFalse(listed.ranges().get(id(at)).isEmpty());

        assertEquals(listed, cluster.repairs(at, Repairs::acceptLoss));

        cluster.await(keys(at).put(bytes(KEY), bytes("2")));
        cluster.seconds(2);
        survivors.forEach(node -> assertFalse(hasProblem(node, "doubt")));
    }

    @Test
    void aRecoveredRingIsInDoubtToo() {
        owners.forEach(owner -> owner.node().die());
        cluster.seconds(10);
        SimulatedAnnulus first = cluster.except(owners).get(0);
        Topology topology = first.topology().orElseThrow();

        cluster.await(topology.recover(cluster.await(topology.planRecovery())));
        cluster.settle(first);

        assertInDoubt(first);
    }

    @Test
    void ownersThatAreLostOneAfterTheOtherLeaveNoDoubt() {
        cluster.await(keys(at).put(bytes(KEY), bytes("1")));
        for (SimulatedAnnulus owner : lost) {
            owner.node().die();
            cluster.seconds(5);
            cluster.commit(at, new RingChange.Remove(id(owner)));
            cluster.settle(at);
        }

        assertArrayEquals(
                bytes("1"), cluster.await(keys(at).get(bytes(KEY))).value().orElseThrow());
        assertFalse(hasProblem(at, "doubt"));
    }

    @Test
    void theDoubtOutlastsRestartsAndEndsWithATruncation() {
        lose(Loss.REMOVED_TOGETHER);
        survivors.forEach(node -> node.node().crash());
        survivors.forEach(node -> node.node().restart());
        cluster.seconds(5);
        assertInDoubt(at);

        cluster.await(at.annulus().orElseThrow().truncate(Cluster.NAME));

        cluster.await(keys(at).put(bytes(KEY), bytes("2")));
        assertFalse(hasProblem(at, "doubt"));
    }

    @Test
    void aLeaseInDoubtIsNotGrantedAndAUsersKeyOfItsNameIsNotRead() {
        String name = IntStream.range(0, 100)
                .mapToObj(number -> "job" + number)
                .filter(job -> cluster.owners("lease/" + job).containsAll(lost))
                .findFirst()
                .orElseThrow();
        byte[] key = bytes("lease/" + name);
        lose(Loss.REMOVED_TOGETHER);

        assertEquals(Optional.empty(), cluster.acquire(at, name, Duration.ofSeconds(5), Duration.ofSeconds(3)));
        cluster.assertUnavailable(keys(at).get(key), "--accept-loss");
    }

    private void lose(Loss loss) {
        if (loss == Loss.REBUILT_IN_TURN) {
            lost.forEach(owner -> owner.node().crash());
            lost.forEach(owner -> owner.node().wipe());
            lost.forEach(owner -> owner.node().restart());
        } else {
            lost.forEach(owner -> owner.node().die());
        }
        cluster.seconds(8);
        List<RingChange> changes = lost.stream()
                .map(owner -> loss == Loss.REBUILT_IN_TURN
                        ? Cluster.replacingItself(owner)
                        : new RingChange.Remove(id(owner)))
                .toList();
        if (loss == Loss.REMOVED_TOGETHER) {
            cluster.commit(at, changes.toArray(RingChange[]::new));
        } else {
            for (RingChange change : changes) {
                cluster.commit(at, change);
                cluster.seconds(5);
            }
        }
        cluster.settle(at);
    }

    private void assertInDoubt(SimulatedAnnulus node) {
        cluster.assertUnavailable(keys(node).get(bytes(KEY)), "--accept-loss");
        cluster.assertUnavailable(keys(node).put(bytes(KEY), bytes("lost")), "--accept-loss");
        cluster.assertUnavailable(export(node, Cursor.start()), "--accept-loss");
    }

    private static CompletionStage<Boolean> export(SimulatedAnnulus node, Cursor cursor) {
        return keys(node).records().read(cursor).thenCompose(page -> page.next()
                .map(next -> export(node, next))
                .orElse(CompletableFuture.completedStage(true)));
    }
}
