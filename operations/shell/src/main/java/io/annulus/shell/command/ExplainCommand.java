package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.ReplicaHolding;
import io.annulus.api.Sibling;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Receipts;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.Words;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** {@code kv:explain}. */
@Service
@Command(
        scope = "kv",
        name = "explain",
        description = "Reads a key and explains the result. Shows where its replicas are and why, what each"
                + " stores, which ones the read used, and the reason for the guarantee in the receipt.")
public final class ExplainCommand extends KeyAction {

    @Option(
            name = "-r",
            aliases = "--replicas",
            description = "Read consistency level, as for kv:get: one, quorum, all, atomic, a"
                    + " maximum age such as 5s, or 1 to N. Defaults to the keyspace's R.",
            valueToShowInHelp = "")
    @Completion(
            value = StringsCompleter.class,
            values = {"one", "quorum", "all", "atomic"})
    String replicas;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    void run(Node node, Keyspace keyspace, byte[] key, PrintStream out) throws Exception {
        Annulus annulus = node.annulus();
        Ring ring = annulus.ring()
                .ring()
                .orElseThrow(() -> new CommandException(
                        "There is no ring yet: " + annulus.ring().explanation()));
        ReadOptions options = readOptions(keyspace, replicas);
        Token token = Token.of(key);
        Replicas places = ring.replicas(token, keyspace.settings());
        List<ReplicaHolding> before =
                Answers.await(annulus.endpoints(keyspaceName(), key, options.timeoutMillis()), options.timeoutMillis());
        ReadResult result = Answers.await(keyspace.get(key, options), options.timeoutMillis());
        List<Copy> copies = copies(annulus, places, before, result);
        List<String> reasons = GuaranteeReasons.of(result.receipt(), places.read(), keyspace.settings(), options);
        if (json) {
            fields(key)
                    .with("token", token.toString())
                    .with("arc", token.arc(ring.arcBits()))
                    .with("ringEpoch", places.epoch())
                    .withEach("copies", copies, Copy::fields)
                    .with("receipt", fields(result.receipt()))
                    .with("reasons", reasons)
                    .print(out);
            return;
        }
        out.println("token    " + token + ", in arc " + token.arc(ring.arcBits()) + " of " + (1 << ring.arcBits())
                + ", ring epoch " + places.epoch());
        out.println("replicas N " + places.read().copies() + ", R "
                + places.read().reads() + ", W " + places.read().writes()
                + (places.write().size() > 1 ? "; the key is moving, so writes go to the old and new replicas" : ""));
        Tables.print(
                out,
                true,
                List.of(
                        "Node",
                        "Rack",
                        "Placement",
                        "Status",
                        "Holds",
                        "Latency",
                        "Sources",
                        "Digest",
                        "Versions",
                        "Read result"),
                copies.stream().map(Copy::row).toList());
        out.println("read     " + Receipts.line(result.receipt()));
        reasons.forEach(reason -> out.println("why      " + reason));
    }

    private static List<Copy> copies(
            Annulus annulus, Replicas places, List<ReplicaHolding> holdings, ReadResult result) {
        List<Copy> copies = new ArrayList<>();
        List<RingMember> readers = places.read().list().owners();
        for (int i = 0; i < readers.size(); i++) {
            copies.add(copy(annulus, readers.get(i), why(readers, i), holdings, result));
        }
        for (ReplicaSet set : places.write()) {
            for (RingMember owner : set.list().owners()) {
                if (readers.stream().noneMatch(reader -> reader.node().equals(owner.node()))) {
                    String why = places.readsSince() > places.writesSince() ? "was an owner" : "will be an owner";
                    copies.add(copy(annulus, owner, why, holdings, result));
                }
            }
        }
        return copies;
    }

    private static String why(List<RingMember> owners, int place) {
        String rack = owners.get(place).rack();
        boolean shared =
                owners.subList(0, place).stream().anyMatch(owner -> owner.rack().equals(rack));
        return place == 0
                ? "owns the arc"
                : shared ? "next clockwise, no rack is free" : "next clockwise in a free rack";
    }

    private static Copy copy(
            Annulus annulus, RingMember owner, String why, List<ReplicaHolding> holdings, ReadResult result) {
        String name = owner.node().name();
        MemberStatus believed = annulus.members().stream()
                .filter(view -> view.member().node().equals(owner.node()))
                .findFirst()
                .map(MemberView::status)
                .orElse(MemberStatus.DOWN);
        return new Copy(
                name,
                owner.rack(),
                why,
                believed,
                holdings.stream().filter(holding -> holding.node().equals(name)).findFirst(),
                result.receipt().replicas().stream()
                        .filter(answer -> answer.node().equals(name))
                        .findFirst());
    }

    /** One copy of the key: where it is, what it held, and its part in the read. */
    private record Copy(
            String node,
            String rack,
            String why,
            MemberStatus believed,
            Optional<ReplicaHolding> holding,
            Optional<ReplicaAnswer> answer) {

        private String versions() {
            return holding.stream()
                    .flatMap(held -> held.siblings().stream())
                    .map(Sibling::dot)
                    .map(String::valueOf)
                    .collect(Collectors.joining(" "));
        }

        private String held() {
            return holding.map(held -> Words.of(held.state(), ' ')).orElse("not asked");
        }

        private String after() {
            return holding.filter(held -> held.micros() > 0)
                    .map(held -> String.format(Locale.ROOT, "%.1f ms", held.micros() / 1e3))
                    .orElse("");
        }

        private String where() {
            return holding.map(ReplicaHolding::where).orElse("");
        }

        private String digest() {
            return holding.map(held -> Long.toHexString(held.digest())).orElse("");
        }

        private String part() {
            return answer.map(part -> Words.of(part.outcome(), ' ')).orElse("not asked");
        }

        private List<Object> row() {
            return List.of(
                    node, rack, why, Words.of(believed, ' '), held(), after(), where(), digest(), versions(), part());
        }

        private JsonObject fields() {
            return new JsonObject()
                    .with("node", node)
                    .with("rack", rack)
                    .with("why", why)
                    .with("believed", Words.of(believed, ' '))
                    .with("held", held())
                    .with("micros", holding.map(ReplicaHolding::micros).orElse(0L))
                    .with("lookedAt", where())
                    .with("digest", digest())
                    .with("versions", versions())
                    .with("part", part());
        }
    }
}
