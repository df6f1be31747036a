package io.annulus.itests.general;

import io.annulus.api.NodeOpinion;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Ends some runs by cutting a node off and asking for all views while they differ. Each must be one that its node had during the query. */
final class ViewCheck {
    private static final int TIMEOUT_MILLIS = 100;

    private ViewCheck() {}

    static void run(Stage stage) {
        SimulatedRandom random = stage.world.random().fork("views");
        List<SimulatedAnnulus> nodes = stage.regions.get(0).serving().toList();
        if (nodes.size() < 2 || random.nextInt(8) != 0) {
            return;
        }
        stage.world.network().isolate(nodes.get(1).node());
        stage.world.runFor(Duration.ofMillis(random.between(500, 3_500)));
        Map<NodeId, Set<Set<NodeId>>> had = new TreeMap<>();
        CompletableFuture<Map<NodeId, NodeOpinion>> query =
                nodes.get(0).annulus().orElseThrow().opinions(TIMEOUT_MILLIS).toCompletableFuture();
        stage.world.runUntil(
                () -> {
                    nodes.forEach(node -> had.computeIfAbsent(Region.idOf(node), id -> new HashSet<>())
                            .add(seenBy(node)));
                    return query.isDone();
                },
                Duration.ofSeconds(10));
        query.getNow(Map.of()).forEach((node, opinion) -> {
            Set<NodeId> up = new HashSet<>(opinion.beliefs().keySet());
            up.removeIf(other -> opinion.beliefs().get(other) != MemberStatus.UP);
            if (had.containsKey(node) && !had.get(node).contains(up)) {
                stage.violation("views", node + " is said to see " + up + ", but saw " + had.get(node));
            }
        });
    }

    private static Set<NodeId> seenBy(SimulatedAnnulus node) {
        return node.annulus().stream()
                .flatMap(annulus -> annulus.members().stream())
                .filter(view -> view.status() == MemberStatus.UP)
                .map(view -> view.member().node())
                .collect(Collectors.toSet());
    }
}
