package io.annulus.replication.admin;

import io.annulus.api.AnnulusException;
import io.annulus.api.NodeReport;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.runtime.Completion;
import io.annulus.replication.context.NodeContext;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Waits until reachable owners have the writes that stand-ins acknowledged before some time. A write is hidden only if each of its W
 * acknowledgements is of a silent node, or for an owner that still lacks a hint. Fewer than W such nodes hide nothing. Owned by the event loop.
 *
 * @param done gets the nodes that are down if they are W or more, and otherwise none
 */
record StandInWait(
        NodeContext node,
        ClusterReports reports,
        int writes,
        long sinceNanos,
        long endNanos,
        Completion<Set<NodeId>> done) {

    private static final int ANSWER_MILLIS = 500;
    private static final int PAUSE_MILLIS = 100;

    void ask() {
        long ageMillis = TimeUnit.NANOSECONDS.toMillis(node.now() - sinceNanos);
        try {
            reports.ask(ANSWER_MILLIS, answers -> judge(ageMillis, answers));
        } catch (AnnulusException e) {
            done.onFailure(e);
        }
    }

    private void judge(long ageMillis, Map<NodeId, NodeReport> answers) {
        Set<NodeId> holders = node.hintHolders();
        Set<NodeId> hiding = new TreeSet<>(holders);
        hiding.removeAll(answers.keySet());
        answers.values().forEach(report -> hiding.addAll(OwnReport.ownersOfHints(report, ageMillis)));
        if (hiding.size() < writes) {
            done.onResult(Set.of());
        } else if (holders.containsAll(hiding)
                && hiding.stream()
                        .allMatch(other -> !answers.containsKey(other)
                                && node.membership().statusOf(other) == MemberStatus.DOWN)) {
            done.onResult(hiding);
        } else if (endNanos - node.now() > TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS + ANSWER_MILLIS)) {
            node.after(PAUSE_MILLIS, this::ask);
        } else {
            done.onFailure(new UnavailableException(
                    "Stand-ins may hold the only copies of some writes, because " + hiding
                            + " lack hints or do not reply. Run kv:hints --wait, then try again.",
                    Receipt.none(0)));
        }
    }
}
