package io.annulus.spi.message;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * Spreads what nodes report of their own problems between gossip neighbours. From feature level 5 on.
 *
 * @param digests a hash of each bucket of the sender's reports, if it asks for those that differ; otherwise empty
 * @param wanted a bit for each bucket whose reports the receiver should send back
 * @param reports reports that the receiver may lack
 */
public record HealthGossip(List<Integer> digests, long wanted, List<Report> reports) implements Message {

    /**
     * The lasting problems of one node.
     *
     * @param version a higher one replaces a lower one
     * @param refusesWrites whether its disk is full or hangs, or its commit log has failed
     * @param problems empty once all have ended
     */
    public record Report(NodeId node, long version, boolean refusesWrites, List<Problem> problems) {

        public Report {
            Objects.requireNonNull(node, "node");
            problems = List.copyOf(problems);
        }
    }

    public HealthGossip {
        digests = List.copyOf(digests);
        reports = List.copyOf(reports);
    }

    @Override
    public Verb verb() {
        return Verb.HEALTH_GOSSIP;
    }
}
