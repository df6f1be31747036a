package io.annulus.http;

import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.monitoring.metrics.Words;
import io.annulus.monitoring.quorum.Shares;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.support.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The nodes of the status page as JSON, for one scene. */
final class NodeRows {

    private final Scene scene;
    private final Map<NodeId, Double> shares;
    private final Map<NodeId, RingMember> members = new HashMap<>();
    private final Set<NodeId> leavers;
    private final Map<NodeId, Long> maintenance;
    private final Map<Endpoint, Long> roundTripMicros = new HashMap<>();
    private final Map<NodeId, RingJob.Progress> progress = new HashMap<>();
    private final List<MemberView> views;

    NodeRows(Scene scene) {
        this.scene = scene;
        Optional<Ring> ring = scene.annulus().ring().ring();
        shares = ring.map(Shares::of).orElse(Map.of());
        ring.stream()
                .flatMap(known -> Stream.concat(known.targetMembers().stream(), known.members().stream()))
                .forEach(member -> members.put(member.node(), member));
        leavers = new Leavers(AgreedValues.of(scene.annulus().ring())).jobs().keySet();
        maintenance = scene.annulus().maintenance();
        views = scene.annulus().members();
        scene.figures().peers().forEach(peer -> roundTripMicros.merge(peer.peer(), peer.roundTripMicros(), Math::max));
        scene.changes().stream()
                .filter(job -> !job.state().isEnd())
                .flatMap(job -> job.progress().stream())
                .forEach(one -> progress.put(one.node(), one));
    }

    /** A node that is down is shown only while the ring needs it. */
    List<JsonObject> all() {
        return views.stream()
                .filter(view -> view.status() != MemberStatus.DOWN
                        || members.containsKey(view.member().node())
                        || leavers.contains(view.member().node()))
                .map(this::row)
                .toList();
    }

    private JsonObject row(MemberView view) {
        NodeId id = view.member().node();
        // What a node said before it went down no longer holds.
        Heard heard = view.status() == MemberStatus.DOWN ? Heard.NOTHING : scene.heard();
        Optional<RingMember> member = Optional.ofNullable(members.get(id));
        Optional<RingJob.Progress> streamed = Optional.ofNullable(progress.get(id));
        return new JsonObject()
                .with("name", id.name())
                .with("endpoint", view.member().endpoint().toString())
                .with("rack", member.map(RingMember::rack).orElse(view.member().rack()))
                .with("share", shares.getOrDefault(id, 0.0))
                .with("status", Words.of(view.status()))
                .with("silentMillis", view.silentMillis())
                .with("maintenanceMillis", maintenance.getOrDefault(id, 0L))
                .with(
                        "roundTripMicros",
                        roundTripMicros.getOrDefault(view.member().endpoint(), -1L))
                .withIfPresent(
                        "says", Optional.ofNullable(heard.opinions().get(id)).map(this::opinion))
                .withIfPresent(
                        "report", Optional.ofNullable(heard.reports().get(id)).map(NodeReport::figures))
                .with("outOfStep", heard.outOfStep().contains(id))
                .with("toCopy", streamed.map(RingJob.Progress::ranges).orElse(0L))
                .with("copied", streamed.map(RingJob.Progress::done).orElse(0L));
    }

    /** Names only the nodes that it does not see as up, or a frame would grow with the square of the cluster. */
    private JsonObject opinion(NodeOpinion opinion) {
        Map<String, Object> notUp = new TreeMap<>();
        opinion.beliefs().forEach((node, status) -> {
            if (status != MemberStatus.UP) {
                notUp.put(node.name(), Words.of(status));
            }
        });
        if (opinion.beliefs().size() < views.size()) {
            views.stream()
                    .map(view -> view.member().node())
                    .filter(node -> !opinion.beliefs().containsKey(node))
                    .forEach(node -> notUp.put(node.name(), "unknown"));
        }
        return new JsonObject()
                .with("standing", Words.of(opinion.standing()))
                .with("serving", opinion.serving())
                .with("epoch", opinion.ringEpoch())
                .with("hintBytes", opinion.hints().bytes())
                .with("notUp", notUp);
    }
}
