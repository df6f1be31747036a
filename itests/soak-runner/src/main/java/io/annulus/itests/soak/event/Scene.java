package io.annulus.itests.soak.event;

import io.annulus.itests.soak.check.Explanations;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Monitor;
import io.annulus.itests.soak.cluster.Node;
import io.annulus.itests.soak.load.Load;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one event acts on.
 *
 * @param spared the nodes that must keep running, because a restart would hide their leaks
 * @param pace the usual length of an outage, a visit or a burst
 * @param endMillis when the run should end
 */
record Scene(
        String event,
        Cluster cluster,
        Load load,
        Monitor monitor,
        RunRecord run,
        Random random,
        Set<String> spared,
        Duration pace,
        long endMillis) {

    Node anyMember() {
        return oneOf(cluster.running());
    }

    Node memberToStop() {
        return oneOf(cluster.running().stream()
                .filter(node -> !spared.contains(node.name()))
                .toList());
    }

    <T> T oneOf(List<T> choice) {
        return choice.get(random.nextInt(choice.size()));
    }

    /** Waits for between half of the pace and all of it. */
    void linger() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextLong(pace.toMillis() / 2, pace.toMillis()));
    }

    /** Calls through these nodes may fail with such a text, at most until the event returns. */
    Explanations.Explanation expectErrors(Predicate<String> nodes, String regex) {
        return monitor.errors().add(event, nodes, regex, run.millis());
    }

    /** These nodes may report such a problem until the cluster is calm, at most for a minute after the event returns. */
    Explanations.Explanation expectProblems(Predicate<String> nodes, String regex) {
        return monitor.problems().add(event, nodes, regex, run.millis());
    }

    /** For as long as {@link #expectProblems}, all nodes may raise alarms of these kinds about one node. */
    void expectAlarms(String kinds, Node node) {
        expectProblems(any -> true, "alarm (" + kinds + "): " + node.name() + "\\b");
    }

    /** The same for a member that goes down and comes back. */
    void expectOutage(Node node) {
        expectAlarms("down|component|catching-up", node);
    }

    /** Stops a node cleanly, under load. Only its own calls may fail. */
    void stop(Node node) throws IOException, InterruptedException {
        String closed = "Disconnected|StoreClosedException|IllegalStateException: No service";
        Explanations.Explanation errors = expectErrors(node::is, closed);
        Explanations.Explanation problems = expectProblems(node::is, "(stopping|component|ready|live):|" + closed);
        node.stop();
        endSoon(errors, problems);
    }

    /** Starts a node that has missed writes. */
    void bringBack(Node node) throws IOException, InterruptedException {
        expectProblems(node::is, "catching-up:|component: .*starting");
        node.launch();
        node.awaitReady();
    }

    /** Leaves a second for the callers that have already chosen their node. */
    void endSoon(Explanations.Explanation... explanations) {
        Stream.of(explanations).forEach(explanation -> explanation.endAt(run.millis() + 1_000));
    }

    boolean isOver() {
        return run.millis() >= endMillis;
    }

    /** Commits a change of the ring through a node, and waits for its job. Returns false if the run ends first. */
    boolean changeRing(Node node, String command, Object... arguments) throws IOException, InterruptedException {
        String job = node.operate(command, arguments).get(0);
        Await.Condition<IOException> done = () -> node.operate("job", job).contains("DONE");
        node.await("the end of job " + job, () -> isOver() || done.holds());
        return done.holds();
    }
}
