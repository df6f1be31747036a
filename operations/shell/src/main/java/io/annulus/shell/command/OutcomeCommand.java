package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.shell.Answers;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.Words;
import java.io.PrintStream;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:outcome}. */
@Service
@Command(
        scope = "kv",
        name = "outcome",
        description =
                "Resolves a write whose outcome is unknown. Reports that the write was applied, or ensures that it"
                        + " never will be. The outcome can remain unknown while owners of the key are unreachable.")
public final class OutcomeCommand extends KeyAction {

    @Argument(
            index = 1,
            name = "id",
            required = true,
            description = "Write id, as reported in the error of kv:put or kv:delete.")
    String id;

    @Argument(index = 2, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    void run(Node node, Keyspace keyspace, byte[] key, PrintStream out) throws Exception {
        WriteFate fate = Answers.await(keyspace.outcome(key, WriteId.parse(id)), timeoutMillis(keyspace));
        if (json) {
            fields(key).with("fate", Words.of(fate, '-')).print(out);
            return;
        }
        out.println(
                switch (fate) {
                    case APPLIED ->
                        "applied: the write took effect, although a later write may have replaced its value";
                    case NOT_APPLIED -> "not applied: the write had no effect and never will";
                    case UNKNOWN ->
                        "unknown: not all owners of the key responded. Try again later, or retry the write with --write-id "
                                + id;
                });
    }
}
