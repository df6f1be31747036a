package io.annulus.http;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.OperationFigures;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.Token;
import io.annulus.api.watch.NodeEvent;
import io.annulus.monitoring.metrics.Words;
import io.annulus.spi.health.ProblemText;
import io.annulus.spi.health.Quorums;
import io.annulus.spi.map.MapDescription;
import io.annulus.spi.metadata.BackupState;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.storage.Job;
import io.annulus.support.json.Json;
import io.annulus.support.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The ring page's data as JSON: names and figures, no key and no value. */
public final class PageState {

    /** The circle is drawn in so many parts, however many arcs there are. */
    private static final int PARTS_BITS = 8;

    private static final int MOST_EVENTS = 100;

    private PageState() {}

    /** The data of a moment, on one line. */
    public static String of(Scene scene) {
        Annulus annulus = scene.annulus();
        ToDoubleFunction<KeyspaceSettings> failing = Quorums.failing(annulus);
        Map<String, List<OperationFigures>> operations =
                annulus.operations().stream().collect(Collectors.groupingBy(OperationFigures::keyspace));
        return Json.of(new JsonObject()
                .with("at", scene.wallMillis())
                .with("self", annulus.status().self().node().name())
                .with("region", scene.figures().region())
                .with("standing", Words.of(annulus.ring().standing()))
                .withEach(
                        "problems",
                        annulus.clusterProblems().stream()
                                .filter(problem -> !problem.isNew())
                                .toList(),
                        PageState::problem)
                .with("epoch", annulus.ring().ring().map(Ring::epoch).orElse(0L))
                .with("parts", annulus.ring().ring().map(PageState::parts).orElse(List.of()))
                .with("nodes", new NodeRows(scene).all())
                .withEach(
                        "keyspaces",
                        annulus.keyspaces(),
                        keyspace -> keyspace(keyspace, annulus)
                                .with("withoutQuorum", failing.applyAsDouble(keyspace))
                                .withEach(
                                        "operations",
                                        operations.getOrDefault(keyspace.name(), List.of()),
                                        PageState::operation))
                .withEach("regions", scene.figures().links(), PageState::region)
                .with("backups", backups(BackupState.of(AgreedValues.of(annulus.ring()))))
                .with("reportsAt", scene.heard().reportsMillis())
                .withEach("moves", scene.moves(), PageState::move)
                .with("history", history(scene))
                .withEach("changes", scene.changes(), PageState::change)
                .withEach("work", scene.work(), PageState::work)
                .withEach("events", scene.events().stream().limit(MOST_EVENTS).toList(), PageState::event));
    }

    /** The data of a host whose node does not run: only the problem, with its causes. */
    public static String withoutNode(List<String> causes, long wallMillis) {
        List<String> advice = causes.isEmpty() ? List.of("It may still be starting.") : causes;
        ClusterProblem problem = new ClusterProblem(
                Problem.COMPONENT,
                ClusterProblem.Severity.ERROR,
                List.of(),
                "This node has not started.",
                "It serves no calls, and knows nothing about the other nodes.",
                String.join(" ", advice) + " kv:doctor and the node's log have the details.",
                false);
        return Json.of(
                new JsonObject().with("at", wallMillis).withEach("problems", List.of(problem), PageState::problem));
    }

    private static JsonObject problem(ClusterProblem problem) {
        return new JsonObject()
                .with("kind", problem.kind())
                .with("severity", Words.of(problem.severity()))
                .withEach("nodes", problem.nodes(), NodeId::name)
                .with("cause", problem.cause())
                .with("effect", problem.effect())
                .with("advice", problem.advice());
    }

    private static JsonObject move(Moves.Move move) {
        return new JsonObject()
                .with("from", move.from().name())
                .with("to", move.to().name())
                .with("share", move.share());
    }

    private static JsonObject event(NodeEvent event) {
        return new JsonObject().with("at", event.wallMillis()).with("what", event.message());
    }

    /** Who owns each part of the circle, by name; none while no member owns arcs. */
    private static List<String> parts(Ring ring) {
        return ring.owningMembers() == 0
                ? List.of()
                : IntStream.range(0, 1 << PARTS_BITS)
                        .mapToObj(part -> new Token((long) part << Long.SIZE - PARTS_BITS, 0))
                        .map(token -> ring.ownerOf(token.arc(ring.arcBits())))
                        .map(owner -> owner.node().name())
                        .toList();
    }

    private static JsonObject backups(BackupState state) {
        return new JsonObject()
                .withIfPresent("running", state.running().map(PageState::backup))
                .withIfPresent("lastGood", state.lastGood().map(PageState::backup))
                .withIfPresent("lastIncomplete", state.lastIncomplete().map(PageState::backup))
                .withIfPresent("failed", state.failed().map(PageState::backup))
                .with("failure", state.failure())
                .withIfPresent("restoring", state.restoring().map(name -> Map.of("name", name)));
    }

    private static JsonObject backup(BackupStatus.Attempt backup) {
        return new JsonObject()
                .with("name", backup.name())
                .with("node", backup.node())
                .with("startMillis", backup.startMillis());
    }

    private static JsonObject history(Scene scene) {
        return new JsonObject()
                .with("spanMillis", History.SPAN_MILLIS)
                .with("to", scene.wallMillis())
                .withEach("points", scene.history(), History.Point::numbers);
    }

    private static JsonObject keyspace(KeyspaceSettings settings, Annulus annulus) {
        return new JsonObject()
                .with("name", settings.name())
                .with("mode", settings.mode().text())
                .withIfPresent(
                        "map", MapDescription.of(annulus.ring(), settings).map(MapDescription::text))
                .with("copies", settings.copies())
                .with("reads", settings.reads())
                .with("writes", settings.writes());
    }

    private static JsonObject region(LinkStatus link) {
        return new JsonObject()
                .with("name", link.link().region())
                .with("state", link.state().text())
                .with("direction", link.link().direction().text())
                .with("keyspaces", link.link().keyspaces())
                .with("lagMillis", link.lagMillis())
                .with("lagBytes", link.lagBytes())
                .with("lastSyncMillis", link.lastSyncMillis());
    }

    private static JsonObject operation(OperationFigures figures) {
        return new JsonObject()
                .with("operation", Words.of(figures.operation()))
                .with("done", figures.succeeded().count())
                .with("halfMicros", figures.succeeded().percentile(0.5))
                .with("p99Micros", figures.succeeded().percentile(0.99))
                .with("failed", figures.failed().count());
    }

    private static JsonObject change(RingJob job) {
        return new JsonObject()
                .with("id", job.id())
                .with("what", job.changes().isEmpty() ? "Job " + job.id() : ProblemText.names(job.changes()))
                .with("state", Words.of(job.state()))
                .with("explanation", job.explanation())
                .with(
                        "done",
                        job.progress().stream()
                                .mapToLong(RingJob.Progress::done)
                                .sum())
                .with(
                        "total",
                        job.progress().stream()
                                .mapToLong(RingJob.Progress::ranges)
                                .sum());
    }

    private static JsonObject work(Job job) {
        return new JsonObject()
                .with("id", job.number())
                .with("what", job.name())
                .with("state", Words.of(job.state()))
                .with("explanation", job.cause().map(Throwable::getMessage).orElse(""))
                .with("done", job.done())
                .with("total", job.total());
    }
}
