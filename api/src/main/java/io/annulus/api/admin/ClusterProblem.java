package io.annulus.api.admin;

import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * One entry of the cluster's problem list, which stands for one cause, however many nodes and keyspaces that touches.
 *
 * @param kind a stable name for programs and alerts: a constant here or of {@link Problem}, or another, because later versions add kinds
 * @param severity what it means for clients
 * @param nodes the nodes that have the problem, in order of name
 * @param cause what is wrong
 * @param effect what clients notice
 * @param advice what to do
 * @param isNew whether it began within the last five seconds, and so may pass by itself
 */
public record ClusterProblem(
        String kind, Severity severity, List<NodeId> nodes, String cause, String effect, String advice, boolean isNew) {

    /** Members of the ring, or nodes that are joining or leaving it, are down. */
    public static final String DOWN = "down";
    /** An operator has announced maintenance. */
    public static final String MAINTENANCE = "maintenance";
    /** Calls through a node keep failing, and no other entry explains that. */
    public static final String CALLS = "calls";

    /** What a problem means for clients, the worst first. */
    public enum Severity {
        /** Some calls fail. */
        ERROR,
        /** An operator must act. */
        WARNING,
        /** An operator has chosen this state. */
        NOTE,
    }

    public ClusterProblem {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(severity, "severity");
        nodes = List.copyOf(nodes);
        Objects.requireNonNull(cause, "cause");
        Objects.requireNonNull(effect, "effect");
        Objects.requireNonNull(advice, "advice");
    }

    /** Whether it has lasted and is no mere note. The ring's health check and the alerts count only these. */
    public boolean isAlarm() {
        return !isNew && severity != Severity.NOTE;
    }

    /** The cause, the effect and the advice in one text. */
    public String message() {
        return cause + " " + effect + " " + advice;
    }
}
