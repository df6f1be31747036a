package io.annulus.api.admin;

import io.annulus.api.cluster.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The ranges in doubt of a cluster. A range is in doubt when it may lack acknowledged writes, after corruption or the loss of several owners.
 *
 * @param ranges the ranges of each member that answered; empty for a member that has none
 * @param unanswered members that are down or did not answer; they may have ranges in doubt
 */
public record DoubtReport(Map<NodeId, List<KeyspaceRange>> ranges, List<NodeId> unanswered) {

    public DoubtReport {
        ranges = Collections.unmodifiableMap(new TreeMap<>(ranges));
        unanswered = List.copyOf(unanswered);
    }
}
