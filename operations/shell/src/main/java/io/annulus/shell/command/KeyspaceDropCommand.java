package io.annulus.shell.command;

import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.KeyspaceCompleter;
import io.annulus.shell.osgi.NodeAction;
import java.io.PrintStream;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:keyspace-drop}. */
@Service
@Command(
        scope = "kv",
        name = "keyspace-drop",
        description =
                "Deletes all data of a keyspace in the whole cluster, frees its disk space and stops serving it. It cannot be undone.")
public final class KeyspaceDropCommand extends NodeAction {

    @Argument(index = 0, name = "keyspace", required = true, description = "Name of the keyspace.")
    @Completion(KeyspaceCompleter.class)
    String keyspace;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Option(name = "--confirm", description = "The name of the keyspace again.", valueToShowInHelp = "")
    String confirm;

    @Option(name = "--accept-absent", description = Wipes.ACCEPT_ABSENT, valueToShowInHelp = "")
    String absent;

    @Option(
            name = "--reuse",
            description = "Release the name of a keyspace that was dropped earlier, so that it can be used again.")
    boolean reuse;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        if (reuse) {
            Wipes.await(
                    node.annulus().reuseKeyspace(keyspace),
                    "Nodes that have a file for keyspace '" + keyspace + "' serve it again, empty.",
                    out);
        } else {
            Wipes.confirm(keyspace, confirm);
            String source = node.annulus().keyspaceSources().getOrDefault(keyspace, "");
            String advice = source.endsWith(".cfg") ? " You can now remove " + source + " from every node." : "";
            Wipes.await(
                    node.annulus().dropKeyspace(keyspace, Wipes.absent(absent)),
                    "Keyspace '" + keyspace + "' is dropped." + advice,
                    out);
        }
    }
}
