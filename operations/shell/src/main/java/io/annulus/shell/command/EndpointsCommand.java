package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.ReplicaHolding;
import io.annulus.api.ring.Token;
import io.annulus.shell.Answers;
import io.annulus.shell.Bytes;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.Words;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:endpoints}. */
@Service
@Command(
        scope = "kv",
        name = "endpoints",
        description =
                "Shows what each replica of a key stores, without read repair. Replicas with the same digest agree.")
public final class EndpointsCommand extends KeyAction {

    private static final int TIMEOUT_MILLIS = 2_000;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    void run(Node node, Keyspace keyspace, byte[] key, PrintStream out) throws Exception {
        int patience = timeout == null ? TIMEOUT_MILLIS : timeoutMillis(keyspace);
        List<ReplicaHolding> holdings =
                Answers.await(node.annulus().endpoints(keyspaceName(), key, patience), patience);
        if (json) {
            fields(key)
                    .with("token", Token.of(key).toString())
                    .withEach("replicas", holdings, this::fields)
                    .print(out);
        } else {
            out.println("token " + Token.of(key));
            Tables.print(
                    out,
                    true,
                    List.of("Node", "Endpoint", "Rack", "Role", "State", "Digest", "Values"),
                    holdings.stream().map(this::row).toList());
        }
    }

    private List<?> row(ReplicaHolding holding) {
        String values = holding.siblings().stream()
                .map(sibling -> Bytes.show(sibling.value(), hex) + " (" + sibling.dot() + ")")
                .collect(Collectors.joining(", "));
        return List.of(
                holding.node(),
                holding.endpoint(),
                holding.rack(),
                Words.of(holding.role(), '-'),
                Words.of(holding.state(), '-'),
                Long.toHexString(holding.digest()),
                values);
    }

    private JsonObject fields(ReplicaHolding holding) {
        return new JsonObject()
                .with("node", holding.node())
                .with("endpoint", holding.endpoint().toString())
                .with("rack", holding.rack())
                .with("role", Words.of(holding.role(), '-'))
                .with("state", Words.of(holding.state(), '-'))
                .with("digest", Long.toHexString(holding.digest()))
                .withEach("siblings", holding.siblings(), this::fields);
    }
}
