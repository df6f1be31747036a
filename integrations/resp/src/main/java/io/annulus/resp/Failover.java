package io.annulus.resp;

import io.annulus.api.Annulus;
import io.annulus.api.NodeReport;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.health.Owners;
import io.annulus.spi.health.Quorums;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when this node names itself as the new master: another node's port is lost, and this node reaches the keys. Owned by the listener's thread. */
final class Failover {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Failover.class));
    private static final long POLL_MILLIS = 5000;
    private static final int REPLY_MILLIS = 1000;

    private final Annulus annulus;
    private final String keyspace;
    private final PeerPorts peers = new PeerPorts();
    private Optional<CompletableFuture<Map<NodeId, NodeReport>>> poll = Optional.empty();
    private long polledNanos;

    /** @param keyspace that of database 0 */
    Failover(Annulus annulus, String keyspace, long nowNanos) {
        this.annulus = annulus;
        this.keyspace = keyspace;
        polledNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
    }

    /** Called several times a second. It never waits, and returns a node whose clients must move now. */
    Optional<Member> check(long nowNanos) {
        List<MemberView> views = annulus.members();
        peers.see(views);
        Optional<Map<NodeId, NodeReport>> reports =
                poll.filter(CompletableFuture::isDone).map(CompletableFuture::join);
        if (reports.isPresent()) {
            poll = Optional.empty();
            return reachesKeys(views, reports.get().keySet()) ? peers.settle(reports.get()) : Optional.empty();
        }
        long waitedMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - polledNanos);
        if (poll.isEmpty() && waitedMillis >= (peers.missesAny() ? REPLY_MILLIS : POLL_MILLIS)) {
            polledNanos = nowNanos;
            poll = Optional.of(
                    annulus.reports(REPLY_MILLIS).toCompletableFuture().exceptionally(Failover::noReports));
        }
        return Optional.empty();
    }

    private static Map<NodeId, NodeReport> noReports(Throwable failure) {
        LOG.debug("Could not ask the other nodes about their Redis ports. The next poll follows.", failure);
        return Map.of();
    }

    /** Gossip is not enough: a node that is cut off marks its peers down one by one, and would take the clients from those that serve. */
    private boolean reachesKeys(List<MemberView> views, Set<NodeId> replied) {
        Set<NodeId> silent = views.stream()
                .map(view -> view.member().node())
                .filter(node -> !replied.contains(node))
                .collect(Collectors.toSet());
        return annulus.ring()
                .ring()
                .filter(ring -> ring.owningMembers() > 0)
                .flatMap(ring -> annulus.keyspace(keyspace)
                        .map(served -> Quorums.missing(
                                ring, served.settings(), Owners.of(ring, views).withDown(silent))))
                .filter(missing -> missing <= Quorums.MOST_MISSING)
                .isPresent();
    }
}
