package io.annulus.itests.scale;

import static io.annulus.rig.sim.TestData.key;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.figures.MeasuredRings;
import io.annulus.itests.figures.Measurement;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * What asks every node of a large ring: the change feed, and the calls of {@code kv:status} and {@code kv:hints --wait}. They share one ring, because
 * forming it is expensive.
 *
 * @param size the number of nodes; the commands are compared with a tenth of it
 */
public record FeedAndStatus(int size) implements Measurement {
    private static final int LEAST_NODES = 5;
    private static final int ANSWER_MILLIS = 500;
    private static final int WAIT_MILLIS = 2_000;
    private static final double MOST_GROWTH = 1.25;

    /** Bytes for each node that replies. */
    private record Cost(long statusBytes, long waitBytes, boolean isRight) {}

    @Override
    public String name() {
        return "feed-and-status";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        int fewer = Math.max(LEAST_NODES, size / 10);
        Cost small = commands(ring(seed, fewer));
        SimulatedRing store = ring(seed, size);
        List<Figure> figures = new ArrayList<>(new FeedTraffic(store).measure());
        Cost large = commands(store);
        figures.add(new Figure(
                String.format(
                        Locale.ROOT,
                        "Simulated: `kv:status` and `kv:hints --wait 2s` at %,d and %,d nodes, 1 %% of them down",
                        fewer,
                        size),
                "right answers; the bytes for each node grow at most " + MOST_GROWTH + " times",
                String.format(
                        Locale.ROOT,
                        "%s answers; status %,d and %,d bytes a node; wait %,d and %,d bytes a node",
                        small.isRight && large.isRight ? "right" : "wrong",
                        small.statusBytes,
                        large.statusBytes,
                        small.waitBytes,
                        large.waitBytes),
                small.isRight
                        && large.isRight
                        && large.statusBytes <= MOST_GROWTH * small.statusBytes
                        && large.waitBytes <= MOST_GROWTH * small.waitBytes));
        return figures;
    }

    /** A ring whose keyspace has a feed. */
    public static SimulatedRing ring(long seed, int nodes) {
        return MeasuredRings.atScale(seed, nodes, KeyspaceMode.LAST_WRITE_WINS)
                .set("annulus.keyspace-" + MeasuredRings.SCALE + "/feed", "true")
                .start();
    }

    /** The nodes stay down, so the wait runs until its timeout. */
    private static Cost commands(SimulatedRing store) {
        int nodes = store.nodes().size();
        int up = nodes - Math.max(1, nodes / 100);
        store.nodes().subList(up, nodes).forEach(node -> node.node().crash());
        // Writes leave hints at once only for owners that are marked down.
        for (int i = 1; i <= up; i++) {
            Annulus observer = store.annulus(i);
            if (!store.within(
                    Duration.ofMinutes(1),
                    () -> observer.members().stream()
                                    .filter(view -> view.status() == MemberStatus.DOWN)
                                    .count()
                            == nodes - up)) {
                throw new IllegalStateException(
                        store.node(i) + " has not marked the crashed nodes down after a minute.");
            }
        }
        store.each(2L * nodes, key -> store.keyspace(1 + (int) key % up).put(key(key), new byte[1]));

        WireBytes wire = new WireBytes();
        store.world
                .network()
                .deliverOnly((from, message) -> !isOfCommand(message.verb().name()) || wire.count(message));
        CompletionStage<Map<NodeId, NodeReport>> reports = store.annulus(1).reports(ANSWER_MILLIS);
        Map<NodeId, NodeOpinion> views = store.await(store.annulus(1).opinions(ANSWER_MILLIS));
        boolean isRight = store.await(reports).size() == up
                && views.size() == up
                && views.values().stream()
                        .allMatch(view -> Collections.frequency(view.beliefs().values(), MemberStatus.UP) == up);
        long statusBytes = wire.of(any -> true);

        Set<NodeId> owing = store.await(store.annulus(1).awaitHints(WAIT_MILLIS));
        isRight &= owing.size() > nodes - up;
        for (int i = 1; i <= nodes; i++) {
            boolean owes = i > up || store.annulus(i).status().hints().records() > 0;
            isRight &= owes == owing.contains(store.id(i));
        }
        return new Cost(statusBytes / (up - 1), (wire.of(any -> true) - statusBytes) / (up - 1), isRight);
    }

    private static boolean isOfCommand(String verb) {
        return verb.startsWith("VIEW_") || verb.startsWith("REPORT_");
    }
}
