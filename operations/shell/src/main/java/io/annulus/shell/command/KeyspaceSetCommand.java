package io.annulus.shell.command;

import io.annulus.shell.Node;
import io.annulus.shell.osgi.KeyspaceCompleter;
import io.annulus.shell.osgi.NodeAction;
import java.io.PrintStream;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:keyspace-set}. */
@Service
@Command(
        scope = "kv",
        name = "keyspace-set",
        description =
                "Changes merge, feed, maxVersionsBehind or maxTtlMillis of a keyspace on every node, or another setting on the nodes"
                        + " without its file. All members must be up, and the keyspace pauses for a moment.")
public final class KeyspaceSetCommand extends NodeAction {

    @Argument(index = 0, name = "keyspace", required = true, description = "Name of the keyspace.")
    @Completion(KeyspaceCompleter.class)
    String keyspace;

    @Argument(
            index = 1,
            name = "settings",
            required = true,
            multiValued = true,
            description = "Keys of annulus.keyspace-NAME.cfg as KEY=VALUE, such as feed=true.")
    List<String> settings;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        KeyspaceWords.await(
                node.annulus().changeKeyspace(keyspace, KeyspaceWords.settings(settings)),
                "Keyspace '" + keyspace + "' is changed.",
                out);
    }
}
