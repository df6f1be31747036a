package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.shell.Answers;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:delete}. */
@Service
@Command(scope = "kv", name = "delete", description = "Deletes a key, whether or not it has a value.")
public final class DeleteCommand extends WriteAction {

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    void run(Node node, Keyspace keyspace, byte[] key, PrintStream out) throws Exception {
        WriteOptions options = options(keyspace, key);
        if (ifVersion != null) {
            writeIf(keyspace, key, expectedVersion().orElseThrow(), Optional.empty(), options, out);
            return;
        }
        JsonObject fields = fields(key).with("state", "deleted");
        print(out, fields, "deleted", Answers.await(keyspace.delete(key, options), options.timeoutMillis()));
    }
}
