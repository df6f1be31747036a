package io.annulus.itests.general;

import io.annulus.api.Annulus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Holds each node's list of the cluster's problems against what clients see. If most default calls through a node fail for 15 s, every node that
 * can reach it must raise an alarm. If no call has failed and no fault was active for 15 s, none may.
 */
final class ProblemLists {

    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final long WINDOW_NANOS = DefaultCallProbe.FAILING_SECONDS * 1_000_000_000L;

    /** A list that is wrong stays so, and making one is expensive. */
    private static final int LOOKS_PER_CALM_CHECK = 5;

    private final Stage stage;
    private final BiConsumer<Call, Consumer<Boolean>> puts;
    private final Map<SimulatedAnnulus, Suspicion> suspicions = new LinkedHashMap<>();
    private final Map<Region, Long> troubledNanos = new HashMap<>();
    private long lostMessages;
    private long looks;
    private boolean hasEnded;

    /**
     * A node through which a call has failed.
     *
     * @param unawareNanos for each node that can reach it, since when that has raised no alarm
     */
    private record Suspicion(DefaultCallProbe probe, Map<Annulus, Long> unawareNanos) {}

    /** @param puts as for {@link DefaultCallProbe#step} */
    ProblemLists(Stage stage, BiConsumer<Call, Consumer<Boolean>> puts) {
        this.stage = stage;
        this.puts = puts;
        stage.regions.forEach(this::noteTrouble);
        stage.onFailedCall = this::onFailure;
        look();
    }

    /** The probes end, so that what they cause can end too. */
    void endProbes() {
        hasEnded = true;
        suspicions.clear();
    }

    private void onFailure(Call call) {
        noteTrouble(call.region());
        if (!hasEnded) {
            suspicions.computeIfAbsent(call.node(), any -> new Suspicion(new DefaultCallProbe(call), new HashMap<>()));
        }
    }

    private void look() {
        stage.world.after(LOOK, this::look);
        suspicions.values().removeIf(suspicion -> suspicion.probe().isOver());
        Map<Annulus, Boolean> alarmed = new HashMap<>();
        for (Suspicion suspicion : List.copyOf(suspicions.values())) {
            if (suspicion.probe().hasFailed()) {
                checkAlarms(suspicion, annulus -> alarmed.computeIfAbsent(annulus, ProblemLists::showsFailures));
            }
            suspicion.probe().step(puts);
        }
        boolean isFaulty = stage.runningFaults > 0 || stage.world.network().lost() > lostMessages;
        lostMessages = stage.world.network().lost();
        looks++;
        for (Region region : stage.regions) {
            if (isFaulty || !isWhole(region)) {
                noteTrouble(region);
            } else if (looks % LOOKS_PER_CALM_CHECK == 0
                    && stage.world.nanos() - troubledNanos.get(region) > WINDOW_NANOS) {
                checkCalm(region);
            }
        }
    }

    private void checkAlarms(Suspicion suspicion, Predicate<Annulus> isAlarmed) {
        Call call = suspicion.probe().first();
        long now = stage.world.nanos();
        Map<Annulus, SimulatedAnnulus> unaware = new LinkedHashMap<>();
        call.region()
                .serving()
                .filter(node -> canReach(node, call.node()) && !isAlarmed.test(annulusOf(node)))
                .forEach(node -> unaware.put(annulusOf(node), node));
        suspicion.unawareNanos().keySet().retainAll(unaware.keySet());
        unaware.keySet().forEach(annulus -> suspicion.unawareNanos().putIfAbsent(annulus, now));
        if (suspicion.probe().keepsFailing()) {
            stage.checks.countOutage();
            unaware.forEach((annulus, node) -> {
                if (now - suspicion.unawareNanos().get(annulus) >= WINDOW_NANOS) {
                    stage.violation(
                            "health",
                            "default calls to " + call.space().keyspace + " through " + call
                                    + " have failed for 15 s, and " + node.node() + " raises no alarm");
                }
            });
        }
    }

    /** Reports spread only from feature level 5 on, and only within one ring. */
    private static boolean canReach(SimulatedAnnulus observer, SimulatedAnnulus other) {
        return !observer.node().loop().isPaused()
                && (observer == other
                        || Region.ringOf(observer).featureLevel() >= FeatureLevel.FIFTH
                                && seesUp(observer, other)
                                && seesUp(other, observer));
    }

    private static boolean seesUp(SimulatedAnnulus observer, SimulatedAnnulus other) {
        return annulusOf(observer).members().stream()
                .anyMatch(view -> view.member().node().equals(Region.idOf(other)) && view.status() == MemberStatus.UP);
    }

    private static boolean showsFailures(Annulus annulus) {
        return annulus.clusterProblems().stream().anyMatch(ClusterProblem::isAlarm);
    }

    /**
     * The operator's mistakes and absences are faults too. Each shows as a node that a ring names and that does not run, or as a problem of the node
     * itself. {@link Health} and the end of the run judge those problems.
     */
    private static boolean isWhole(Region region) {
        return region.absent.isEmpty()
                && region.nodes.stream().filter(node -> !node.node().isDead()).allMatch(ProblemLists::isWell)
                && region.serving()
                        .flatMap(node -> namedBy(Region.ringOf(node)))
                        .allMatch(member -> !region.node(member).node().isDead());
    }

    private static Stream<NodeId> namedBy(Ring ring) {
        return Stream.concat(
                Stream.concat(ring.members().stream(), ring.targetMembers().stream())
                        .map(RingMember::node),
                new Leavers(AgreedValues.of(ring)).jobs().keySet().stream());
    }

    private static boolean isWell(SimulatedAnnulus node) {
        return node.serves()
                && !node.node().loop().isPaused()
                && annulusOf(node).diagnose().isEmpty();
    }

    private void checkCalm(Region region) {
        region.serving()
                .forEach(node -> annulusOf(node).clusterProblems().stream()
                        .filter(ClusterProblem::isAlarm)
                        .forEach(alarm -> stage.violation(
                                "health", node.node() + " raises an alarm without a fault: " + alarm.message())));
    }

    private void noteTrouble(Region region) {
        troubledNanos.put(region, stage.world.nanos());
    }

    private static Annulus annulusOf(SimulatedAnnulus node) {
        return node.annulus().orElseThrow();
    }
}
