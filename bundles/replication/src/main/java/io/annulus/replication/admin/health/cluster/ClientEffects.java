package io.annulus.replication.admin.health.cluster;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import java.util.Set;

/** What each kind of problem means for clients. Pure. */
final class ClientEffects {

    private ClientEffects() {}

    /** Whether a problem of this kind can be why a replica refuses writes. */
    static boolean isOfWrites(Problem problem) {
        return problem.kind().equals(Problem.STORAGE) || problem.kind().equals(Problem.HUNG_DISK);
    }

    /** Whether the node's replica counts toward no read quorum. */
    static boolean isOfReads(Problem problem) {
        return problem.kind().equals(Problem.STANDING) || problem.kind().equals("outdated");
    }

    /** Whether calls fail for certain, even where the quorums hold. */
    static boolean failsCalls(Problem problem) {
        return problem.stopsService()
                || isRestore(problem)
                || Set.of(ClusterProblem.CALLS, Problem.READS, "unreadable").contains(problem.kind());
    }

    /** An unfinished restore has the kind of a failed backup, on which alerts rely. */
    private static boolean isRestore(Problem problem) {
        return problem.kind().equals(Problem.BACKUP) && problem.message().startsWith("The restore of");
    }

    /** The effect of a problem that takes no replica out of the quorums. */
    static String of(Problem problem) {
        return switch (problem.kind()) {
            case ClusterProblem.CALLS, Problem.READS -> "Clients get errors.";
            case Problem.STORAGE -> "Writes may be delayed or refused.";
            case Problem.SLOW_DISK, Problem.HUNG_DISK, "catching-up" -> "Calls that need these replicas are slower.";
            case Problem.TRANSPORT, Problem.RING_SIZE -> "Calls that need other nodes may time out.";
            case Problem.COMPONENT, "declaration" -> "What that part provides is missing.";
            case Problem.CALLBACKS -> "The calls of that consumer are delayed or refused.";
            case Problem.CORRUPTION, "doubt" ->
                "Calls for the keys in these ranges fail if too few other owners answer.";
            case "unreadable" -> "Calls for the keys in these ranges fail.";
            case Problem.MEMBERSHIP -> "Calls through such a node may fail.";
            case "definition" -> "Calls may fail, or use other settings than intended.";
            case Problem.HINTS, "repair", "copies", "handover" ->
                "Calls work, but some writes have fewer replicas than intended.";
            case Problem.JOB, Problem.VOTERS, "join", "disposable" -> "Calls work, but changes of the ring wait.";
            case Problem.REGIONS -> "Calls work, but the other region serves old values.";
            case Problem.BACKUP ->
                isRestore(problem)
                        ? "Most calls to those keyspaces fail."
                        : "Calls work, but recent writes may be in no backup.";
            case Problem.LOST_UPDATES -> "Clients read values that lack an update.";
            case "purge", "retirement" -> "Calls work, but disk use grows.";
            case "leases" -> "New leases and locks wait.";
            case "singleton" -> "The singleton's work is not being done.";
            case "subscriptions" -> "Its listener misses changes.";
            case "resp" -> "Redis clients may be refused.";
            case "in-memory" -> "Calls work.";
            default -> "Its effect on calls is not known to this version.";
        };
    }
}
