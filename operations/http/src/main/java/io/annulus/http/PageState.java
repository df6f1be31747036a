package io.annulus.http;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.OperationFigures;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.net.PeerTraffic;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.api.watch.NodeEvent;
import io.annulus.monitoring.metrics.Words;
import io.annulus.monitoring.quorum.Shares;
import io.annulus.spi.health.Quorums;
import io.annulus.spi.map.MapDescription;
import io.annulus.spi.metadata.BackupState;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.storage.Job;
import io.annulus.support.json.Json;
import io.annulus.support.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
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
        return Json.of(new JsonObject()
                .with("at", scene.wallMillis())
                .with("self", annulus.status().self().node().name())
                .with("region", scene.figures().region())
                .with("standing", Words.of(annulus.ring().standing()))
                .with("explanation", annulus.ring().explanation())
                .with("serving", annulus.status().serving())
                .with("problems", annulus.problems())
                .with("epoch", annulus.ring().ring().map(Ring::epoch).orElse(0L))
                .with("parts", annulus.ring().ring().map(PageState::parts).orElse(List.of()))
                .with("nodes", nodes(scene))
                .withEach("keyspaces", annulus.keyspaces(), keyspace -> keyspace(keyspace, annulus))
                .withEach("regions", scene.figures().links(), PageState::region)
                .with("backups", backups(BackupState.of(AgreedValues.of(annulus.ring()))))
                .with("storage", Words.of(annulus.status().storage().state()))
                .with("reportsAt", scene.heard().reportsMillis())
                .withEach("moves", scene.moves(), PageState::move)
                .with("history", history(scene))
                .withEach("changes", scene.changes(), PageState::change)
                .withEach("work", scene.work(), PageState::work)
                .withEach("events", scene.events().stream().limit(MOST_EVENTS).toList(), PageState::event));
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

    /** Who has left the ring and is silent is missed by nobody. */
    private static List<JsonObject> nodes(Scene scene) {
        Optional<Ring> ring = scene.annulus().ring().ring();
        Map<NodeId, Double> shares = ring.map(Shares::of).orElse(Map.of());
        Set<NodeId> named = ring.stream()
                .flatMap(known -> known.members().stream().map(RingMember::node))
                .collect(Collectors.toSet());
        return scene.annulus().members().stream()
                .filter(view -> view.status() == MemberStatus.UP
                        || named.contains(view.member().node()))
                .map(view -> node(view, scene, shares.getOrDefault(view.member().node(), 0.0)))
                .toList();
    }

    private static JsonObject node(MemberView view, Scene scene, double share) {
        NodeId id = view.member().node();
        Heard heard = scene.heard();
        Optional<RingMember> owner = scene.annulus().ring().ring().stream()
                .flatMap(ring -> ring.members().stream())
                .filter(member -> member.node().equals(id))
                .findFirst();
        long roundTripMicros = scene.figures().peers().stream()
                .filter(peer -> peer.peer().equals(view.member().endpoint()))
                .mapToLong(PeerTraffic::roundTripMicros)
                .max()
                .orElse(-1);
        return new JsonObject()
                .with("name", id.name())
                .with("endpoint", view.member().endpoint().toString())
                .with("rack", owner.map(RingMember::rack).orElse(view.member().rack()))
                .with("weight", owner.map(RingMember::weight).orElse(0))
                .with("share", share)
                .with("status", Words.of(view.status()))
                .with("silentMillis", view.silentMillis())
                .with("maintenanceMillis", scene.annulus().maintenance().getOrDefault(id, 0L))
                .with("roundTripMicros", roundTripMicros)
                .withIfPresent(
                        "says", Optional.ofNullable(heard.opinions().get(id)).map(PageState::opinion))
                .withIfPresent(
                        "report", Optional.ofNullable(heard.reports().get(id)).map(NodeReport::figures))
                .with("outOfStep", heard.outOfStep().contains(id))
                .with("toCopy", progress(id, scene, RingJob.Progress::ranges))
                .with("copied", progress(id, scene, RingJob.Progress::done));
    }

    private static long progress(NodeId node, Scene scene, ToLongFunction<RingJob.Progress> figure) {
        return scene.changes().stream()
                .filter(job -> !job.state().isEnd())
                .flatMap(job -> job.progress().stream())
                .filter(progress -> progress.node().equals(node))
                .mapToLong(figure)
                .sum();
    }

    private static JsonObject backups(BackupState state) {
        return new JsonObject()
                .withIfPresent("running", state.running().map(PageState::backup))
                .withIfPresent("lastGood", state.lastGood().map(PageState::backup))
                .withIfPresent("lastIncomplete", state.lastIncomplete().map(PageState::backup))
                .withIfPresent("failed", state.failed().map(PageState::backup))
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

    private static JsonObject opinion(NodeOpinion opinion) {
        Map<String, Object> beliefs = new TreeMap<>();
        opinion.beliefs().forEach((node, status) -> beliefs.put(node.name(), Words.of(status)));
        return new JsonObject()
                .with("standing", Words.of(opinion.standing()))
                .with("serving", opinion.serving())
                .with("epoch", opinion.ringEpoch())
                .with("hintBytes", opinion.hints().bytes())
                .with("beliefs", beliefs);
    }

    private static JsonObject keyspace(KeyspaceSettings settings, Annulus annulus) {
        return new JsonObject()
                .with("name", settings.name())
                .with("mode", settings.mode().text())
                .withIfPresent(
                        "map", MapDescription.of(annulus.ring(), settings).map(MapDescription::text))
                .with("copies", settings.copies())
                .with("reads", settings.reads())
                .with("writes", settings.writes())
                .with("withoutQuorum", Quorums.missing(annulus, settings))
                .with(
                        "operations",
                        annulus.operations().stream()
                                .filter(figures -> figures.keyspace().equals(settings.name()))
                                .map(PageState::operation)
                                .toList());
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
                .withEach("what", job.changes(), RingChange::toString)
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
                .with("what", List.of(job.name()))
                .with("state", Words.of(job.state()))
                .with("explanation", job.cause().map(Throwable::getMessage).orElse(""))
                .with("done", job.done())
                .with("total", job.total());
    }
}
