package io.annulus.monitoring;

import io.annulus.api.Annulus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.api.storage.StorageStatus;
import io.annulus.api.storage.StorageStatus.State;
import io.annulus.api.watch.NodeWatch.Question;
import io.annulus.spi.health.HealthVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What speaks against a node that is asked how it fares; empty when nothing does. */
public final class Health {

    private static final String NOT_STARTED = "the node has not started; run kv:doctor to find the cause";
    private static final String STANDS_STILL = "the event loop is stalled";

    private Health() {}

    /** The objections to one question. */
    public static List<String> objections(Question question, StatusSample sight) {
        Optional<Annulus> annulus = sight.annulus();
        if (annulus.isEmpty()) {
            // It may be waiting for what a restart does not bring.
            return question == Question.LIVE ? List.of() : List.of(NOT_STARTED);
        }
        return switch (question) {
            case LIVE -> unlessStalled(annulus.get(), sight.pulse(), HealthVerdict::notLive);
            case READY -> unlessStalled(annulus.get(), sight.pulse(), HealthVerdict::notReady);
            case STORAGE -> storage(annulus.get(), sight.damage().size());
            case CLOCK -> clock(sight.pulse());
            case RING -> ring(annulus.get());
        };
    }

    /** A loop that did not answer has left outdated state, unless the node already reports why. */
    private static List<String> unlessStalled(Annulus annulus, Pulse pulse, Function<Annulus, List<String>> check) {
        return pulse == Pulse.NONE && HealthVerdict.notLive(annulus).isEmpty()
                ? List.of(STANDS_STILL)
                : check.apply(annulus);
    }

    /** The alarms of the cluster. What keeps this node from serving fails the check at once, before it has lasted long enough for an alarm. */
    private static List<String> ring(Annulus annulus) {
        List<String> alarms = annulus.clusterProblems().stream()
                .filter(ClusterProblem::isAlarm)
                .map(ClusterProblem::message)
                .toList();
        return alarms.isEmpty() ? HealthVerdict.notServing(annulus, 0) : alarms;
    }

    private static List<String> storage(Annulus annulus, int damage) {
        StorageStatus storage = annulus.status().storage();
        List<String> found = new ArrayList<>();
        if (storage.state() == State.FENCED) {
            HealthVerdict.fenced(storage).ifPresent(found::add);
        } else if (storage.state() == State.CLOSED) {
            found.add("the storage engine is closed");
        } else if (!storage.cause().isEmpty()) {
            found.add(storage.cause());
        }
        found.addAll(HealthVerdict.messages(
                annulus,
                problem -> Set.of(Problem.STORAGE, Problem.SLOW_DISK, Problem.HUNG_DISK)
                                .contains(problem.kind())
                        && (storage.cause().isEmpty() || !problem.message().endsWith(storage.cause()))));
        if (damage > 0) {
            found.add(damage + " corrupt ranges are waiting for repair from other replicas; kv:storage lists them");
        }
        return found;
    }

    private static List<String> clock(Pulse pulse) {
        return switch (pulse) {
            case STEADY -> List.of();
            case DOUBTS_CLOCK -> List.of("this node's clock differs from most other nodes; kv:status shows the offset");
            case NONE -> List.of(STANDS_STILL);
        };
    }
}
