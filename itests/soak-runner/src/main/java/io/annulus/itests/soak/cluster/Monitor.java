package io.annulus.itests.soak.cluster;

import io.annulus.itests.soak.check.Explanations;
import io.annulus.itests.soak.check.Outages;
import io.annulus.itests.soak.report.RunRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** Holds errors, problems and health checks against what the events have announced, and samples resources. Any thread. */
public final class Monitor implements AutoCloseable {
    private static final int SAMPLES = 120;
    private static final int INTERVALS = 400;
    private static final Pattern TIMING = Pattern.compile(
            "(OutcomeUnknown|Unavailable|Overloaded)Exception|(alarm )?(loop|slow-disk|hung-disk|reads|voters|catching-up|ready|live|down|calls):");

    private final Cluster cluster;
    private final RunRecord run;
    private final Stalls stalls;
    private final Explanations errors = new Explanations();
    private final Explanations problems = new Explanations();
    private final Outages outages = new Outages();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);

    private interface Task {
        void run() throws IOException;
    }

    public Monitor(Cluster cluster, RunRecord run, Path directory) {
        this.cluster = cluster;
        this.run = run;
        stalls = new Stalls(run, directory.resolve("stall-probe"));
    }

    public void start(Duration length) {
        every(250, () -> stalls.probe(cluster.running()));
        every(1_000, () -> cluster.running().forEach(this::checkHealth));
        every(Math.max(1_000, length.toMillis() / INTERVALS), run::endInterval);
        every(Math.max(5_000, length.toMillis() / SAMPLES), () -> {
            for (Node node : cluster.running()) {
                node.sample(run.millis(), cluster.size() - 1).ifPresent(run::add);
            }
        });
    }

    public Explanations errors() {
        return errors;
    }

    public Explanations problems() {
        return problems;
    }

    /** Waits until all nodes see each other, and have no hints and no problems. What is left after a minute, not counting stalls, fails the run. */
    public void awaitCalm() throws IOException, InterruptedException {
        cluster.awaitCalm(() -> stalls.happenedSince(run.millis()));
    }

    /** Takes the end of a call of the load. */
    public void called(Node node, String keyspace, Reply reply, long startMillis) {
        if (!stalls.happenedSince(startMillis)) {
            node.readiness().called(keyspace, reply.ending());
            outages.called(node.name(), !reply.ending().succeeded(), run.millis());
        }
        if (!reply.ending().succeeded()) {
            judge(errors, "unexplained error", node, reply.fields().get(0) + " [" + keyspace + "]", startMillis);
        }
    }

    private void checkHealth(Node node) {
        long start = run.millis();
        List<String> failing = outages.failingNodes(start);
        List<String> complaints = node.complaints();
        boolean hasAlarmed =
                outages.hasAlarmed(node.name(), complaints.stream().anyMatch(text -> text.startsWith("alarm ")), start);
        if (!failing.isEmpty()) {
            run.count("checks of alarms");
            if (!hasAlarmed) {
                run.find("missing alarm", node.name(), "most calls through " + failing + " have failed for 15 s");
            }
        }
        complaints.forEach(text -> judge(problems, "problem without a cause", node, text, start));
        node.readiness()
                .checked(complaints.stream().noneMatch(text -> text.startsWith("ready:")), run.millis())
                .ifPresent(text -> run.find("false health", node.name(), text));
    }

    private void judge(Explanations explanations, String otherwise, Node node, String text, long startMillis) {
        explanations
                .eventFor(node.name(), text, startMillis, run.millis())
                .or(() -> Optional.of(RunRecord.STALL)
                        .filter(any -> stalls.happenedSince(startMillis)
                                && TIMING.matcher(text).lookingAt()))
                .ifPresentOrElse(
                        event -> run.explain(event, node.name(), text), () -> run.find(otherwise, node.name(), text));
    }

    private void every(long millis, Task task) {
        Runnable reporting = () -> {
            try {
                task.run();
            } catch (IOException | RuntimeException e) {
                run.find("failed measurement", "driver", e.toString());
            }
        };
        threads.scheduleAtFixedRate(reporting, 0, millis, TimeUnit.MILLISECONDS);
    }

    /** Waits for the checks that are running, each of which has a time limit. */
    @Override
    public void close() {
        threads.shutdown();
        while (!threads.isTerminated()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        stalls.endStall();
    }
}
