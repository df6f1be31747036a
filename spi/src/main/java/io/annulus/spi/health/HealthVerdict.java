package io.annulus.spi.health;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Member;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.storage.StorageStatus;
import io.annulus.spi.metadata.LostArcs;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The health of a node, for every host, the doctor and the simulator. Each method returns the reasons against, so an empty list means yes. Any
 * thread; never waits.
 *
 * <p>Readiness depends on other nodes running, never on their being ready, so nodes that start together cannot wait for each other.
 */
public final class HealthVerdict {

    /** The start of the objection to a keyspace without quorums. */
    public static final String TOO_FEW_REPLICAS = "too few replicas are up";

    private HealthVerdict() {}

    /** Why a restart would help. */
    public static List<String> notLive(Annulus annulus) {
        List<String> reported = messages(annulus, problem -> problem.impact() == Problem.Impact.NEEDS_RESTART);
        if (!reported.isEmpty()) {
            return reported;
        }
        return fenced(annulus.status().storage()).stream().toList();
    }

    /** Whether a problem only states what the operator has chosen, so that no check fails for it. */
    public static boolean isIntended(Problem problem) {
        return problem.kind().equals("in-memory");
    }

    /** The objection to a storage engine whose commit log has failed. */
    public static Optional<String> fenced(StorageStatus storage) {
        return storage.state() == StorageStatus.State.FENCED
                ? Optional.of("the storage engine refuses writes until the node is restarted: " + storage.cause())
                : Optional.empty();
    }

    /** Why the node should get no traffic, and a rollout must not go on to the next node. */
    public static List<String> notReady(Annulus annulus) {
        List<String> fatal = notLive(annulus);
        if (!fatal.isEmpty()) {
            return fatal;
        }
        Member self = annulus.status().self();
        if (annulus.maintenance().containsKey(self.node())) {
            return List.of("the node is in maintenance; run kv:maintenance off to end it");
        }
        List<String> failing = notServing(annulus, Quorums.MOST_MISSING);
        if (!failing.isEmpty()) {
            return failing;
        }
        return annulus instanceof Monitored node ? node.board().waits() : List.of();
    }

    /** Why the node should keep running for now. The answer reserves nothing, so ask and stop one node at a time. */
    public static List<String> notStoppable(Annulus annulus) {
        return annulus.ring()
                .ring()
                .map(ring -> new StopCheck(annulus, ring).objections())
                .orElse(List.of());
    }

    /**
     * Why calls fail on this node, or its replica does not count.
     *
     * @param mostMissing the part of a keyspace's keys, 0 to 1, that may be unavailable
     */
    public static List<String> notServing(Annulus annulus, double mostMissing) {
        List<String> stopping = messages(
                annulus, problem -> Set.of(Problem.STOPPING, Problem.DRAIN).contains(problem.kind()));
        if (!stopping.isEmpty()) {
            return stopping;
        }
        RingState state = annulus.ring();
        if (!Set.of(Standing.OWNER, Standing.CLIENT, Standing.JOINING).contains(state.standing())) {
            return List.of("the node is " + state.standing() + ": " + state.explanation());
        }
        List<String> found = new ArrayList<>(messages(annulus, Problem::stopsService));
        List<String> hung = messages(annulus, problem -> problem.kind().equals(Problem.HUNG_DISK));
        for (KeyspaceSettings keyspace : annulus.keyspaces()) {
            double missing = Quorums.missing(annulus, keyspace);
            if (missing > mostMissing) {
                found.add(String.format(
                        Locale.ROOT,
                        TOO_FEW_REPLICAS + " for %.0f %% of the keys of keyspace %s",
                        100 * missing,
                        keyspace.name()));
            } else if (!hung.isEmpty()
                    && !found.containsAll(hung)
                    && Quorums.missingWithoutSelf(annulus, keyspace) > mostMissing) {
                found.addAll(hung);
            }
            if (state.ring()
                    .filter(ring -> Quorums.inDoubt(ring, keyspace) > mostMissing)
                    .isPresent()) {
                found.add(LostArcs.explanation(keyspace.name()));
            }
        }
        return found;
    }

    /** The messages of those current problems that match. */
    public static List<String> messages(Annulus annulus, Predicate<Problem> wanted) {
        return annulus.diagnose().stream().filter(wanted).map(Problem::message).toList();
    }
}
