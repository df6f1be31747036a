package io.annulus.replication.admin.health.cluster;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Routes;
import io.annulus.spi.message.HealthGossip;
import io.annulus.spi.message.HealthGossip.Report;
import io.annulus.spi.message.Verb;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Sender;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the {@link ReportTable} equal to those of the gossip neighbours. New reports are flooded, and a comparison with one neighbour at a time
 * repairs what was lost. Owned by the event loop.
 */
final class ReportGossip {

    private static final int FORWARD_MILLIS = 200;
    private static final int COMPARE_TICKS = 2;

    /** The size at which a message takes no further report, so that it does not delay the failure detector. */
    private static final int MESSAGE_CHARACTERS = 12_000;

    private static final int REPORT_CHARACTERS = 64;

    private final NodeContext node;
    private final ReportTable table;
    private final Set<NodeId> news = new LinkedHashSet<>();
    private Cancellable timer = () -> {};
    private long ticks;

    /** A node without a ring learns from a neighbour's message that the cluster understands these. */
    private boolean hasHeard;

    ReportGossip(NodeContext node, ReportTable table) {
        this.node = node;
        this.table = table;
    }

    void register(Routes routes) {
        routes.on(Verb.HEALTH_GOSSIP, HealthGossip.class, this::onMessage);
        routes.add(() -> timer.cancel());
    }

    /** Takes a report of this or another node, and passes it on if it is news. */
    void offer(Report report) {
        if (!node.isDown(report.node()) && table.offer(report)) {
            if (news.isEmpty()) {
                timer = node.after(FORWARD_MILLIS, this::forward);
            }
            news.add(report.node());
        }
    }

    /** Call it once a second. */
    void tick() {
        table.removeIf(node::isDown);
        if (++ticks % COMPARE_TICKS == 0) {
            List<Member> neighbours = neighbours();
            if (!neighbours.isEmpty()) {
                Member next = neighbours.get((int) (ticks / COMPARE_TICKS % neighbours.size()));
                node.send(next.endpoint(), new HealthGossip(table.digests(), 0, List.of()));
            }
        }
    }

    private List<Member> neighbours() {
        boolean isUnderstood = hasHeard
                || node.ring()
                        .state()
                        .ring()
                        .filter(ring -> ring.featureLevel() >= FeatureLevel.FIFTH)
                        .isPresent();
        return isUnderstood ? node.membership().neighbours() : List.of();
    }

    private void forward() {
        news.removeIf(reporter -> table.of(reporter).isEmpty());
        List<Report> sent = fitting(
                news.stream().flatMap(reporter -> table.of(reporter).stream()).toList());
        sent.forEach(report -> news.remove(report.node()));
        if (!sent.isEmpty()) {
            neighbours().forEach(to -> node.send(to.endpoint(), new HealthGossip(List.of(), 0, sent)));
        }
        if (!news.isEmpty()) {
            timer = node.after(FORWARD_MILLIS, this::forward);
        }
    }

    private void onMessage(Sender from, HealthGossip message) {
        hasHeard = true;
        message.reports().forEach(this::offer);
        long differing = message.digests().isEmpty() ? 0 : table.differingFrom(message.digests());
        List<Report> asked = new ArrayList<>(table.in(differing | message.wanted()));
        asked.removeAll(message.reports());
        // Each comparison begins elsewhere, so that reports which do not fit get their turn.
        Collections.rotate(asked, asked.isEmpty() ? 0 : node.runtime().random().nextInt(asked.size()));
        if (differing != 0 || !asked.isEmpty()) {
            node.send(from.endpoint(), new HealthGossip(List.of(), differing, fitting(asked)));
        }
    }

    private static List<Report> fitting(List<Report> reports) {
        int count = 0;
        for (int characters = 0; count < reports.size() && characters < MESSAGE_CHARACTERS; count++) {
            characters += REPORT_CHARACTERS
                    + reports.get(count).problems().stream()
                            .mapToInt(problem -> problem.message().length())
                            .sum();
        }
        return reports.subList(0, count);
    }
}
