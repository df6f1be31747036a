package io.annulus.ring;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingChange;

/**
 * Recognizes a ring that was restored to a time before a node joined it. The node must not take that for its removal, because it would hand over
 * the very writes and deletes that the restore has undone. Pure.
 */
final class UndoneJoin {

    static final String REFUSAL =
            "The cluster was restored from snapshots that were taken before this node joined. Its newer data would undo"
                    + " the restore, so it serves nothing. Stop it, start it on an empty data directory, and add it with kv:join.";

    private UndoneJoin() {}

    /** Whether a later ring lacks a member that no job has removed. A recovery may have missed a join too, but then the member's data is wanted. */
    static boolean isShownBy(RingValue later, RingValue own, NodeId node) {
        return own.layout().member(node).isPresent()
                && later.layout().member(node).isEmpty()
                && LostDirectories.follows(own, later)
                && later.epoch() > own.epoch()
                && hasEveryJobSince(later, own)
                && later.ended().stream().noneMatch(job -> !own.ended().contains(job) && removes(job, node));
    }

    /** A ring forgets its oldest jobs first. A full list loses one more entry when a job resumes. */
    private static boolean hasEveryJobSince(RingValue later, RingValue own) {
        return later.ended().size() < RingSteps.MAX_ENDED - 1
                || later.ended().stream()
                        .anyMatch(job -> !job.cancelled() && own.ended().contains(job));
    }

    private static boolean removes(EndedMove job, NodeId node) {
        return job.changes().contains(new RingChange.Leave(node))
                || Move.deadOf(job.changes()).contains(node);
    }
}
