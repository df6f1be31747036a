package io.annulus.api.watch;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** The health checks and recent events of a node. There is one such service, even if the node has not started. */
@ProviderType
public interface NodeWatch {

    /** The health checks. */
    enum Question {
        /**
         * Liveness: fails if a restart would help. It never depends on other nodes, because restarting one while another is down makes an
         * outage worse.
         */
        LIVE,
        /** Readiness: whether the node should receive traffic. */
        READY,
        /** Whether its storage is healthy. */
        STORAGE,
        /** Whether its clock agrees with those of most other nodes. */
        CLOCK,
        /** Whether it has its place in the ring, every key has enough owners up, and the {@linkplain io.annulus.api.Annulus#clusterProblems cluster} has no alarm. */
        RING,
    }

    /**
     * The reasons why a check fails, one sentence each; empty if it passes. It waits up to 5 seconds for the event loop, so do not call it
     * there.
     */
    List<String> objections(Question question);

    /** A bounded list of recent events, newest first. Any thread may call. */
    List<NodeEvent> events();
}
