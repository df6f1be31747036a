package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.transfer.Truncation;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:truncate}. */
@Service
@Command(
        scope = "kv",
        name = "truncate",
        description = "Deletes every key of a keyspace in the whole cluster. It cannot be undone."
                + " Compaction then frees the disk space of the values.")
public final class TruncateCommand extends KeyspaceAction {

    @Option(name = "--confirm", description = "The name of the keyspace again.", valueToShowInHelp = "")
    String confirm;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Keyspace keyspace = node.keyspace(keyspaceName);
        if (!keyspaceName.equals(confirm)) {
            throw new CommandException("This would delete every key of keyspace '" + keyspaceName
                    + "'. Nothing was changed. To do it, add --confirm " + keyspaceName + ".");
        }
        long keys =
                withProgress(node, out, "Run the same command again.", progress -> Truncation.run(keyspace, progress));
        out.println("Deleted " + keys + " keys of keyspace '" + keyspaceName + "'.");
    }
}
