package io.annulus.testkit.consensus;

import static io.annulus.testkit.consensus.Cluster.bytes;
import static io.annulus.testkit.consensus.Cluster.keys;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.message.Verb;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.consensus.BallotReply;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The snapshots of a cluster are taken one after the other, while a key is written. */
class UnevenSnapshotsTest {
    private static final byte[] KEY = bytes("balance");

    private final Cluster cluster = new Cluster(3, 0);

    @ParameterizedTest
    @ValueSource(ints = {0, 14})
    void theFirstWriteAfterARestoreBeatsTheNewestSnapshot(int hoursWithoutVote) {
        SimulatedAnnulus first = cluster.members.get(0);
        SimulatedAnnulus last = cluster.members.get(2);
        List<SimulatedNode> early = Cluster.nodes(cluster.members.subList(0, 2));
        early.forEach(node -> node.store().backUp());
        for (int i = 0; i < 1_000; i++) {
            cluster.await(keys(last).put(KEY, bytes("old")));
        }
        cluster.seconds(1);
        last.node().store().backUp();
        for (SimulatedNode node : Cluster.nodes(cluster.members)) {
            node.stop();
            assertTrue(node.store().restore());
            node.store().declareLatest();
        }

        Duration pause = Duration.ofHours(hoursWithoutVote);
        long votesFrom = cluster.world.nanos() + pause.plusSeconds(6).toNanos();
        cluster.world
                .network()
                .deliverOnly((from, message) -> message instanceof BallotReply
                        ? !from.node().equals(Cluster.id(last))
                        : message.verb() != Verb.RING_VOTE_REQUEST || cluster.world.nanos() > votesFrom);
        Cluster.nodes(cluster.members).forEach(SimulatedNode::restart);
        cluster.until(
                () -> first.serves() && first.annulus().orElseThrow().status().membersUp() == 3);
        Cluster.nodes(cluster.members).forEach(node -> node.pause(pause));
        cluster.world.runFor(pause.plusSeconds(3));
        cluster.await(keys(first).put(KEY, bytes("new"), WriteOptions.defaults().withTimeoutMillis(30_000)));
        cluster.world.network().deliverOnly((from, message) -> true);
        cluster.seconds(4);
        first.node().stop();

        assertArrayEquals(
                bytes("new"), cluster.await(keys(last).get(KEY)).value().orElseThrow());
    }
}
