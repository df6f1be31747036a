package io.annulus.replication.node.context;

import io.annulus.api.CorruptRangeException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.spi.health.ProblemText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Notices keyspaces in which the calls through this node keep failing, whatever the cause. Successes are counted only in a keyspace with a recent
 * failure, so a healthy node pays one check of an empty map. Any thread counts, and the event loop calls {@link #tick}.
 */
public final class FailingCalls {

    private static final int WINDOW_TICKS = 12;

    /** Failures must span this many ticks, so that a short burst raises no alarm. */
    private static final int LASTING_TICKS = 5;

    /** Successes alone for this many ticks end the problem. */
    private static final int RECOVERY_TICKS = 3;

    /** One call in this many must fail. Writes that all fail among as many reads are well above that. */
    private static final int ONE_IN = 4;

    private record Tick(long succeeded, long failed) {}

    /** The recent calls of one keyspace. */
    private static final class Window {
        private final LongAdder succeeded = new LongAdder();
        private final LongAdder failed = new LongAdder();

        /** The oldest first, which has a failure. Event loop only. */
        private final List<Tick> ticks = new ArrayList<>();

        /** Written by whichever thread counts a failure. */
        private volatile Class<?> error = UnavailableException.class;

        /** The node has stopped refusing calls, and the next ones show whether the failures are over. Event loop only. */
        private boolean isReopened;

        void reopen() {
            succeeded.reset();
            failed.reset();
            isReopened = true;
        }

        void advance() {
            Tick tick = new Tick(succeeded.sumThenReset(), Math.max(0, failed.sumThenReset()));
            if (isReopened && tick.succeeded() > 0) {
                ticks.clear();
            }
            isReopened &= tick.succeeded() + tick.failed() == 0;
            ticks.add(tick);
            while (!ticks.isEmpty()
                    && (ticks.size() > WINDOW_TICKS || ticks.get(0).failed() == 0)) {
                ticks.remove(0);
            }
        }

        boolean keepsFailing() {
            if (isReopened || ticks.isEmpty()) {
                return false;
            }
            int last = ticks.size() - 1;
            long successesSince = 0;
            while (ticks.get(last).failed() == 0) {
                successesSince += ticks.get(last--).succeeded();
            }
            boolean hasRecovered = successesSince > 0 && ticks.size() - 1 - last >= RECOVERY_TICKS;
            long failures = ticks.stream().mapToLong(Tick::failed).sum();
            long successes = ticks.stream().mapToLong(Tick::succeeded).sum();
            return last >= LASTING_TICKS && !hasRecovered && ONE_IN * failures >= failures + successes;
        }
    }

    private final Map<String, Window> windows = new ConcurrentHashMap<>();

    /** Written on the event loop, read by any thread. */
    private volatile Optional<Problem> problem = Optional.empty();

    public void succeeded(String keyspace) {
        Window window = windows.isEmpty() ? null : windows.get(keyspace);
        if (window != null) {
            window.succeeded.increment();
        }
    }

    /** Ignores errors that are the caller's own, such as a guarantee that the keyspace never gives. */
    public void failed(String keyspace, Throwable cause) {
        if (cause instanceof UnavailableException
                || cause instanceof OutcomeUnknownException
                || cause instanceof OverloadedException
                || cause instanceof GuaranteeNotMetException unmet
                        && !unmet.receipt().replicas().isEmpty()
                || cause instanceof CorruptRangeException
                || cause instanceof StoreClosedException) {
            Window window = windows.computeIfAbsent(keyspace, any -> new Window());
            window.error = cause.getClass();
            window.failed.increment();
        }
    }

    /** Takes back the failure of a call that goes on waiting for room. */
    public void retried(String keyspace) {
        Window window = windows.get(keyspace);
        if (window != null) {
            window.failed.decrement();
        }
    }

    /** Call it once a second. */
    public void tick() {
        windows.values().forEach(Window::advance);
        windows.values().removeIf(window -> window.ticks.isEmpty());
        publish();
    }

    /** The node takes calls again after a drain. Event loop only. */
    public void reopened() {
        windows.values().stream()
                .filter(window -> window.error == StoreClosedException.class)
                .forEach(Window::reopen);
        publish();
    }

    private void publish() {
        List<String> failing = windows.entrySet().stream()
                .filter(entry -> entry.getValue().keepsFailing())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        problem = failing.stream().findFirst().map(first -> problem(failing, windows.get(first).error));
    }

    public Optional<Problem> problem() {
        return problem;
    }

    /** The error's message is left out, because it may name a key. */
    private static Problem problem(List<String> keyspaces, Class<?> error) {
        return Problem.degraded(
                ClusterProblem.CALLS,
                "Calls keep failing: the latest with " + error.getSimpleName() + ", in "
                        + ProblemText.keyspaces(keyspaces) + ". "
                        + advice(error));
    }

    private static String advice(Class<?> error) {
        if (error == StoreClosedException.class) {
            return "The node is stopping, or no longer serves the keyspace. Move or stop the calls; kv:clients shows who makes them. If the keyspace was dropped, kv:keyspace-drop --reuse allows its name again.";
        }
        return error == OverloadedException.class
                ? "Spread the clients across the nodes, or add nodes. kv:clients shows who makes the calls."
                : "The application's error names the replicas that failed. Run kv:doctor and kv:net on the node.";
    }
}
