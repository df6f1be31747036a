package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.storage.Snapshot;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.NodeAction;
import io.annulus.shell.osgi.SnapshotCompleter;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.storage.Snapshots;
import io.annulus.spi.storage.StorageEngine;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:restore}. */
@Service
@Command(
        scope = "kv",
        name = "restore",
        description = "Schedules a snapshot to replace all of this node's data at the next"
                + " start. That start first saves the data as another snapshot.")
public final class RestoreCommand extends NodeAction {

    private static final long PATIENCE_MILLIS = 600_000;

    @Argument(name = "name", description = "Snapshot to restore. kv:snapshot list shows the snapshots.")
    @Completion(SnapshotCompleter.class)
    String name;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Option(name = "--dry-run", description = "Only show what would happen.")
    boolean dryRun;

    @Option(
            name = "--all-nodes",
            description =
                    "Declare that every node is being restored from snapshots taken at about the"
                            + " same time. This node then counts toward read quorums, unless it meets a member that was not restored.")
    boolean allNodes;

    @Option(name = "--cancel", description = "Cancel the scheduled restore.")
    boolean cancel;

    @Option(
            name = "--discard",
            description = "Do not save the current data, which is then lost. Use this if a snapshot cannot be taken.")
    boolean discard;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Snapshots snapshots = node.await(StorageEngine.class).snapshots();
        if (cancel && dryRun) {
            out.println("Any scheduled restore would be cancelled. Nothing was changed.");
            return;
        }
        if (cancel) {
            Answers.<String>call(node.loop(), snapshots::forgetRestore, PATIENCE_MILLIS);
            out.println("No snapshot will be restored at the next start.");
            return;
        }
        Snapshot snapshot = snapshots.list().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        (name == null ? "Specify a snapshot" : "There is no snapshot '" + name + "'") + ". Snapshots: "
                                + snapshots.list().stream().map(Snapshot::name).toList()
                                + ". For a backup, use kv:backup restore."));

        String what = "Snapshot " + name + " (" + snapshot.files() + " files, " + Spans.size(snapshot.bytes()) + ") "
                + (dryRun ? "would" : "will") + " replace all of this node's data at the next start.";
        if (dryRun) {
            out.println("Dry run: " + what + (discard ? " The current data would be lost." : ""));
        } else {
            Optional<Snapshot> saved = Answers.call(
                    node.loop(), done -> snapshots.restore(name, allNodes, discard, done), PATIENCE_MILLIS);
            out.println(what + " The data that it replaces "
                    + saved.map(present -> "is saved as snapshot " + present.name())
                            .orElse("will be lost") + ".");
        }
        out.println(
                allNodes
                        ? "This node will count toward read quorums immediately, unless it meets a member that was not restored."
                        : "This node will not count toward read quorums until it has fetched newer writes from the other owners.");
        node.now(Annulus.class).map(annulus -> AgreedValues.of(annulus.ring())).ifPresent(agreed -> warn(agreed, out));
    }

    private void warn(AgreedValues agreed, PrintStream out) {
        if (!Generation.keyspacesOf(agreed).isEmpty()) {
            out.println(
                    "Keyspaces " + Generation.keyspacesOf(agreed)
                            + " have been truncated or dropped. Their data from before that is deleted again, unless you stop every node before you start a restored one.");
        }
        if (allNodes && !new Links(agreed).all().isEmpty()) {
            out.println(
                    "This ring is linked to other regions, which will send it their newer writes and deletes again. To keep only the snapshot's data, see docs/runbooks/regions.md.");
        }
    }
}
