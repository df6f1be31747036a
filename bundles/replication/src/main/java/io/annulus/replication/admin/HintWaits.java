package io.annulus.replication.admin;

import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.peer.ClockRates;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Waits for the delivery of hints by asking nodes repeatedly for the age of theirs. Owned by the event loop. */
public record HintWaits(NodeContext node, ClusterViews views, ClusterReports reports) {
    private static final int ANSWER_MILLIS = 500;
    private static final int PAUSE_MILLIS = 100;

    /** @param done gets the nodes that may still have hints from before this call */
    void awaitAll(int timeoutMillis, Completion<Set<NodeId>> done) {
        new Wait(0, timeoutMillis, done).askForAll();
    }

    /**
     * Waits until reachable owners have the writes that stand-ins acknowledged. A write is hidden only if each of its W acknowledgements is of a
     * silent node, or for an owner that still lacks a hint. Fewer than W such nodes hide nothing.
     *
     * @param done gets those nodes, once they are fewer than W or no wait can help
     */
    public void awaitStandIns(int writes, long ageNanos, int timeoutMillis, Completion<Set<NodeId>> done) {
        new Wait(ageNanos, timeoutMillis - PAUSE_MILLIS - 2 * ANSWER_MILLIS, done).askForStandIns(writes);
    }

    private final class Wait {
        private final long beganNanos = node.now();
        private final long ageNanos;
        private final long timeoutMillis;
        private final Completion<Set<NodeId>> done;

        /** These have delivered their hints from before the wait, so they are not asked again. */
        private final Set<NodeId> cleared = new TreeSet<>();

        Wait(long ageNanos, long timeoutMillis, Completion<Set<NodeId>> done) {
            this.ageNanos = ageNanos;
            this.timeoutMillis = timeoutMillis;
            this.done = done;
        }

        void askForAll() {
            int patience = (int) Math.max(1, Math.min(ANSWER_MILLIS, leftMillis()));
            askDelivered(patience, owing(), delivered -> {
                cleared.addAll(delivered);
                Set<NodeId> owing = owing();
                endOrRepeat(owing, owing.size(), this::askForAll);
            });
        }

        private Set<NodeId> owing() {
            Set<NodeId> owing = node.hintHolders();
            owing.removeAll(cleared);
            return owing;
        }

        void askForStandIns(int writes) {
            long ageMillis = ageMillis();
            Failures.start(
                    done,
                    () -> reports.ask(ANSWER_MILLIS, answers -> {
                        Set<NodeId> hiding = node.hintHolders();
                        // Reads skip a node that is marked down, even if it has just replied.
                        hiding.removeIf(other -> answers.containsKey(other) && !node.isDown(other));
                        answers.values().forEach(report -> hiding.addAll(OwnReport.ownersOfHints(report, ageMillis)));
                        judge(writes, hiding, answers.keySet());
                    }));
        }

        private void judge(int writes, Set<NodeId> hiding, Set<NodeId> answered) {
            Predicate<NodeId> isDown = other -> !answered.contains(other) && node.isDown(other);
            if (hiding.size() < writes
                    || node.hintHolders().containsAll(hiding) && hiding.stream().allMatch(isDown)) {
                done.onResult(hiding);
            } else {
                endOrRepeat(hiding, answered.size(), () -> askForStandIns(writes));
            }
        }

        /** Finds the nodes that have only younger hints. What a node says may be as old as its last look. */
        private void askDelivered(int patienceMillis, Set<NodeId> asked, Consumer<Set<NodeId>> receiver) {
            long youngMillis = ageMillis() - StoreAnnulus.STATUS_MILLIS;
            Failures.start(
                    done,
                    () -> views.askHints(patienceMillis, asked, answers -> {
                        Set<NodeId> delivered = new TreeSet<>(answers.keySet());
                        delivered.removeIf(other -> answers.get(other).oldestMillis() > youngMillis);
                        receiver.accept(delivered);
                    }));
        }

        /** Pauses a millisecond for each node of the next round, so that the rate of requests does not grow with the ring. */
        private void endOrRepeat(Set<NodeId> awaited, int nodes, Runnable again) {
            if (awaited.isEmpty() || leftMillis() <= 0) {
                done.onResult(awaited);
            } else {
                node.after(Math.max(PAUSE_MILLIS, Math.min(nodes, leftMillis() / 2)), again);
            }
        }

        /** The least age that another node reports for an awaited hint. */
        private long ageMillis() {
            return ClockRates.atLeast(TimeUnit.NANOSECONDS.toMillis(node.now() - beganNanos + ageNanos));
        }

        private long leftMillis() {
            return timeoutMillis - node.millisSince(beganNanos);
        }
    }
}
