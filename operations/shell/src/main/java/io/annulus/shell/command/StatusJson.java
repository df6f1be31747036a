package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeStatus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.storage.StorageStatus;
import io.annulus.support.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Fields of {@code kv:status}. Scripts look for those of this node, such as {@code serving}, by their names alone, so that what is
 * said of other nodes bears other names. Pure.
 */
final class StatusJson {

    private StatusJson() {}

    static JsonObject fields(
            Annulus annulus, List<MemberView> members, Optional<Shares> shares, Opinions opinions, Versions versions) {
        NodeStatus status = annulus.status();
        return new JsonObject()
                .with("node", status.self().node().name())
                .with("endpoint", status.self().endpoint().toString())
                .with("serving", status.serving())
                .with("standing", status.ring().standing().name())
                .with("explanation", status.ring().explanation())
                .with("ringEpoch", status.self().ringEpoch())
                .withIfPresent("featureLevel", status.ring().ring().map(Ring::featureLevel))
                .with("membersUp", status.membersUp())
                .with("membersHeardOf", status.members())
                .with("hints", status.hints().records())
                .with("problems", problems(annulus))
                .with("maintenanceMillis", maintenance(annulus))
                .with("storage", fields(status.storage()))
                .with("load", fields(status.load()))
                .withEach("rings", opinions.rings(), StatusJson::fields)
                .withEach("members", members, view -> fields(view, shares, opinions, versions));
    }

    /** The cluster's problems, without maintenance and without the notes about other nodes. */
    static List<String> problems(Annulus annulus) {
        NodeId self = annulus.status().self().node();
        return annulus.clusterProblems().stream()
                .filter(entry -> !entry.kind().equals(ClusterProblem.MAINTENANCE))
                .filter(entry -> entry.severity() != ClusterProblem.Severity.NOTE
                        || entry.nodes().contains(self))
                .map(ClusterProblem::message)
                .toList();
    }

    /** The nodes in maintenance, and how many milliseconds each has left. */
    static JsonObject maintenance(Annulus annulus) {
        JsonObject fields = new JsonObject();
        annulus.maintenance().forEach((node, left) -> fields.put(node.name(), left));
        return fields;
    }

    private static JsonObject fields(StorageStatus storage) {
        return new JsonObject()
                .with("state", storage.state().name())
                .with("cause", storage.cause())
                .with("diskBytes", storage.diskBytes())
                .with("memtableBytes", storage.memtableBytes())
                .with("sstables", storage.sstables());
    }

    private static JsonObject fields(LoadStatus load) {
        return new JsonObject()
                .with("operations", load.operations())
                .with("limit", load.limit())
                .with("bytes", load.bytes())
                .with("refused", load.refused())
                .with("reads", load.reads())
                .with("extraReads", load.extraReads())
                .with("discarded", load.discarded());
    }

    private static JsonObject fields(Opinions.Use ring) {
        return new JsonObject()
                .with("epoch", ring.epoch())
                .with("hash", Long.toHexString(ring.hash()))
                .withEach("nodes", ring.nodes(), NodeId::name);
    }

    private static JsonObject fields(MemberView view, Optional<Shares> shares, Opinions opinions, Versions versions) {
        Member member = view.member();
        JsonObject fields = new JsonObject()
                .with("node", member.node().name())
                .with("status", view.status().name())
                .with("seenBy", opinions.seeing(member.node()).size())
                .with("seenByOf", opinions.others(member.node()))
                .with("endpoint", member.endpoint().toString())
                .with("rack", member.rack())
                .with("weight", member.weight())
                .withIfPresent("arcs", shares.map(known -> known.arcsOf(member.node())))
                .with("silentMillis", view.silentMillis())
                .with("ringEpoch", member.ringEpoch())
                .with("answers", opinions.of(member.node()).isPresent());
        opinions.of(member.node()).ifPresent(opinion -> {
            fields.put("itsRingEpoch", opinion.ringEpoch());
            fields.put("itsStanding", opinion.standing().name());
            fields.put("serves", opinion.serving());
            fields.put("keepsHints", opinion.hints().records());
        });
        versions.of(member.node()).ifPresent(known -> {
            fields.put("version", known.version());
            fields.put("supportsLevel", known.featureLevel());
        });
        return fields;
    }
}
