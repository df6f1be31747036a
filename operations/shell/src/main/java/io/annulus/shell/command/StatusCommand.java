package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeStatus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.storage.StorageStatus;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.Words;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.support.json.Json;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:status}. */
@Service
@Command(
        scope = "kv",
        name = "status",
        description = "Shows this node's health and the status of each member, both as"
                + " seen by this node and as reported by the member.")
public final class StatusCommand extends ListAction {

    @Option(
            name = "--check",
            description = "Print only problems, for scripts. Exits with 2 unless the cluster has none, and this node"
                    + " sees every ring member that is not in maintenance as up.")
    boolean check;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Annulus annulus = node.annulus();
        if (check) {
            check(annulus, out);
            return;
        }
        NodeStatus status = annulus.status();
        List<MemberView> members = annulus.members();
        Optional<Shares> shares = status.ring().ring().map(Shares::new);
        Opinions opinions = Opinions.none();
        Versions versions = Versions.none();
        String problem = "";
        try {
            Versions.Pending asked = Versions.ask(annulus);
            opinions = Opinions.ask(annulus);
            versions = asked.get();
        } catch (CommandException e) {
            problem = e.getMessage();
        }
        if (json) {
            StatusJson.fields(annulus, members, shares, opinions, versions).print(out);
            return;
        }
        if (!noFormat) {
            printNode(out, status);
            annulus.clusterProblems().forEach(entry -> out.println(label(entry) + entry.message()));
            out.println("cluster  " + (problem.isEmpty() ? cluster(members, opinions) : problem));
        }
        print(out, members, shares, opinions, versions);
    }

    private static String label(ClusterProblem entry) {
        return entry.kind().equals(ClusterProblem.MAINTENANCE) ? "away     " : "problem  ";
    }

    /** A script that restarts one node after the other must wait for a new problem too, and for a member that is only suspect. */
    private void check(Annulus annulus, PrintStream out) {
        List<String> wrong = new ArrayList<>(StatusJson.problems(annulus));
        // Who left the ring, or only served clients, may be gone for good.
        Set<NodeId> named = annulus.ring().ring().stream()
                .flatMap(ring -> ring.members().stream().map(RingMember::node))
                .collect(Collectors.toSet());
        annulus.members().stream()
                .filter(view -> view.status() == MemberStatus.SUSPECT
                        && named.contains(view.member().node())
                        && !annulus.maintenance().containsKey(view.member().node()))
                .map(view -> view.member().node() + " is " + Words.of(view.status()))
                .forEach(wrong::add);
        if (json) {
            out.println(Json.of(wrong));
        } else {
            wrong.forEach(out::println);
        }
        if (!wrong.isEmpty()) {
            answerNo();
        }
    }

    private static void printNode(PrintStream out, NodeStatus status) {
        RingState ring = status.ring();
        StorageStatus storage = status.storage();
        out.println("node     " + status.self().node() + " at " + status.self().endpoint());
        out.println("serving  " + (status.serving() ? "yes" : "no"));
        out.println("ring     " + Words.of(ring.standing())
                + ring.ring().map(known -> ", epoch " + known.epoch()).orElse("")
                + (ring.explanation().isEmpty() ? "" : ": " + ring.explanation()));
        ring.ring().ifPresent(known -> out.println("level    " + level(known.featureLevel())));
        out.println("storage  " + Words.of(storage.state()) + ", " + Spans.size(storage.diskBytes()) + " on disk, "
                + Spans.size(storage.memtableBytes()) + " in memory, " + storage.sstables() + " SSTables"
                + (storage.cause().isEmpty() ? "" : ": " + storage.cause()));
        out.println("members  " + status.membersUp() + " up of " + status.members() + ", "
                + status.hints().records() + " hints pending");
        LoadStatus load = status.load();
        out.println("load     " + load.operations() + " operations running or waiting (current limit " + load.limit()
                + "), " + load.refused() + " rejected since startup"
                + (load.discarded() == 0
                        ? ""
                        : ", " + load.discarded() + " writes immediately superseded by later timestamps"));
    }

    private static String level(int level) {
        return "feature level " + level
                + (level < FeatureLevel.highest()
                        ? " of " + FeatureLevel.highest() + "; kv:upgrade shows whether it can be raised"
                        : "");
    }

    private static String cluster(List<MemberView> members, Opinions opinions) {
        List<NodeId> silent = members.stream()
                .map(view -> view.member().node())
                .filter(node -> opinions.of(node).isEmpty())
                .toList();
        return opinions.spread() + (silent.isEmpty() ? "" : "; no answer from " + Words.names(silent));
    }

    private void print(
            PrintStream out, List<MemberView> members, Optional<Shares> shares, Opinions opinions, Versions versions) {
        printTable(
                out,
                members,
                List.of(
                        "Node",
                        "Status",
                        "Seen by",
                        "Endpoint",
                        "Rack",
                        "Weight",
                        "Arcs",
                        "Owns",
                        "Silent",
                        "Ring epoch",
                        "Ring state",
                        "Hints",
                        "Version"),
                view -> row(view, shares, opinions, versions));
    }

    private static List<?> row(MemberView view, Optional<Shares> shares, Opinions opinions, Versions versions) {
        Member member = view.member();
        NodeId node = member.node();
        return List.of(
                node,
                Words.of(view.status()),
                opinions.seeing(node).size() + " of " + opinions.others(node),
                member.endpoint(),
                member.rack(),
                member.weight(),
                shares.map(known -> String.valueOf(known.arcsOf(node))).orElse("-"),
                shares.map(known -> known.percentOf(node)).orElse("-"),
                view.silentMillis() + " ms",
                opinions.of(node).map(opinion -> opinion.ringEpoch()).orElse(member.ringEpoch()),
                opinions.of(node)
                        .map(opinion -> Words.of(opinion.standing()) + (opinion.serving() ? "" : ", not serving"))
                        .orElse("no answer"),
                opinions.of(node)
                        .map(opinion -> String.valueOf(opinion.hints().records()))
                        .orElse("-"),
                versions.text(node));
    }
}
