package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.shell.Answers;
import io.annulus.shell.Node;
import io.annulus.support.json.Json;
import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:delete}. */
@Service
@Command(
        scope = "kv",
        name = "delete",
        description = "Deletes a key. In a causal keyspace without --context, it reads the key at quorum"
                + " and deletes the versions it read. A concurrently written value is kept.")
public final class DeleteCommand extends WriteAction {

    @Override
    void run(Node node, Keyspace keyspace, byte[] key, PrintStream out) throws Exception {
        WriteOptions options = options(keyspace, key);
        if (ifVersion != null) {
            writeIf(keyspace, key, expectedVersion().orElseThrow(), Optional.empty(), options, out);
            return;
        }
        if (options.context().isNone() && keyspace.settings().mode() == KeyspaceMode.CAUSAL) {
            options = replacingWhatIsThere(keyspace, key, options);
            if (options.context().isNone()) {
                printNothing(out, key);
                return;
            }
        }
        print(out, key, "deleted", Answers.await(keyspace.delete(key, options), options.timeoutMillis()));
    }

    private void printNothing(PrintStream out, byte[] key) {
        if (json) {
            Map<String, Object> fields = fields(key);
            fields.put("state", "absent");
            out.println(Json.of(fields));
        } else {
            out.println("(absent) nothing to delete");
        }
    }
}
