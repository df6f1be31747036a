package io.annulus.shell.command;

import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.osgi.NodeAction;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:keyspace-create}. */
@Service
@Command(
        scope = "kv",
        name = "keyspace-create",
        description = "Creates a keyspace on every node, including nodes that are added later. It needs no file.")
public final class KeyspaceCreateCommand extends NodeAction {

    @Argument(index = 0, name = "keyspace", required = true, description = "Name of the keyspace.")
    String keyspace;

    @Argument(
            index = 1,
            name = "settings",
            multiValued = true,
            description =
                    "Keys of annulus.keyspace-NAME.cfg as KEY=VALUE, such as mode=linearizable copies=5. The others have their defaults.")
    List<String> settings;

    @Option(
            name = "--mode",
            description = "The same as mode=VALUE: causal, last-write-wins or linearizable.",
            valueToShowInHelp = "")
    String mode;

    @Option(
            name = "--copies",
            description = "The same as copies=VALUE: the replication factor N.",
            valueToShowInHelp = "")
    String copies;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        KeyspaceWords.await(
                node.annulus().createKeyspace(keyspace, allSettings()), "Keyspace '" + keyspace + "' is created.", out);
    }

    Map<String, String> allSettings() throws CommandException {
        List<String> words = new ArrayList<>(Objects.requireNonNullElse(settings, List.of()));
        Optional.ofNullable(mode).ifPresent(value -> words.add("mode=" + value));
        Optional.ofNullable(copies).ifPresent(value -> words.add("copies=" + value));
        return KeyspaceWords.settings(words);
    }
}
