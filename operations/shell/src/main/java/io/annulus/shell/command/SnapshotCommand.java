package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.storage.Snapshot;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.SnapshotCompleter;
import io.annulus.spi.repair.SnapshotWait;
import io.annulus.spi.storage.Snapshots;
import io.annulus.spi.storage.StorageEngine;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** {@code kv:snapshot}. */
@Service
@Command(scope = "kv", name = "snapshot", description = "Creates, lists and deletes snapshots of this node's data.")
public final class SnapshotCommand extends ListAction {

    @Argument(index = 0, name = "action", description = "create, list or delete.", required = true)
    @Completion(
            value = StringsCompleter.class,
            values = {"create", "list", "delete"})
    String action;

    @Argument(
            index = 1,
            name = "name",
            description = "Name of the snapshot to create or delete: 1 to 63 letters, digits, '-' or '_'.")
    @Completion(SnapshotCompleter.class)
    String name;

    @Argument(index = 2, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Option(name = "--timeout", description = "How long to wait. The operation continues after the timeout.")
    String timeout = "60s";

    @Option(
            name = "--accept-missing",
            description =
                    "Create the snapshot although unreachable nodes or undelivered hints could hide acknowledged writes.")
    boolean acceptsMissing;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Snapshots snapshots = node.await(StorageEngine.class).snapshots();
        switch (action) {
            case "list" -> list(snapshots, out);
            case "create" -> create(node, snapshots, checkedName(), out);
            case "delete" -> {
                String checked = checkedName();
                String deleted = this.<String>await(node, done -> snapshots.delete(checked, done));
                printResult(out, Map.of("deleted", deleted), "Deleted snapshot " + deleted + ".");
            }
            default -> throw new CommandException("Unknown action '" + action + "'. Use create, list or delete.");
        }
    }

    private void create(Node node, Snapshots snapshots, String checked, PrintStream out)
            throws CommandException, InterruptedException {
        if (!acceptsMissing) {
            try {
                SnapshotWait.await(node.now(Annulus.class), Spans.timeoutMillis("--timeout", timeout));
            } catch (IllegalStateException refusal) {
                throw new CommandException(refusal.getMessage(), refusal);
            }
        }
        Snapshot taken = await(node, done -> snapshots.create(checked, done));
        printResult(
                out,
                StorageJson.fields(taken),
                "Created snapshot " + taken.name() + " (" + taken.files() + " files, " + Spans.size(taken.bytes())
                        + ") in snapshots/" + taken.name() + " under the data directory.");
    }

    private void list(Snapshots snapshots, PrintStream out) {
        List<Snapshot> all = snapshots.list();
        printList(
                out,
                all,
                StorageJson::fields,
                List.of("Snapshot", "Files", "Size", "Used only by snapshots"),
                snapshot -> List.of(
                        snapshot.name(),
                        snapshot.files(),
                        Spans.size(snapshot.bytes()),
                        Spans.size(snapshot.heldBytes())));
    }

    private <T> T await(Node node, Consumer<io.annulus.spi.runtime.Completion<T>> operation)
            throws CommandException, InterruptedException {
        int millis = Spans.timeoutMillis("--timeout", timeout);
        return Answers.call(node.loop(), operation, millis);
    }

    private String checkedName() throws CommandException {
        if (name == null) {
            throw new CommandException("kv:snapshot " + action + " requires a snapshot name.");
        }
        return name;
    }
}
