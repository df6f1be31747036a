package io.annulus.api.ring;

import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * Committed topology changes and their progress.
 *
 * @param id the ring epoch at which they began; 0 while they are queued
 * @param changes the changes
 * @param state the job's state
 * @param bytesPerSecond the streaming rate limit of each receiving node; 0 while the job is queued and after it has ended
 * @param progress the progress of each node, sorted by name; empty if the nodes were not asked
 * @param explanation one sentence on what the job is doing or waiting for
 */
public record RingJob(
        long id,
        List<RingChange> changes,
        State state,
        long bytesPerSecond,
        List<Progress> progress,
        String explanation) {

    /** The state of a job. */
    public enum State {
        /** Another job is running. */
        WAITING,
        /** The new owners stream data. */
        COPYING,
        /** It was paused by an operator. */
        PAUSED,
        /** The new owners serve reads, and the old ones still receive writes, or decommissioned nodes hand over their data. */
        FINISHING,
        /** The job has finished. */
        DONE,
        /** The job was cancelled, and ownership is unchanged. */
        CANCELLED;

        /** Whether the state is final. */
        public boolean isEnd() {
            return this == DONE || this == CANCELLED;
        }
    }

    /**
     * The streaming progress of one node.
     *
     * @param node the node
     * @param ranges the number of ranges to stream, in all keyspaces
     * @param done the number of finished ranges
     * @param bytes the bytes received
     * @param problem what blocks it, or empty
     */
    public record Progress(NodeId node, long ranges, long done, long bytes, String problem) {

        public Progress {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(problem, "problem");
        }
    }

    public RingJob {
        changes = List.copyOf(changes);
        Objects.requireNonNull(state, "state");
        progress = List.copyOf(progress);
        Objects.requireNonNull(explanation, "explanation");
    }
}
