package io.annulus.shell.command;

import io.annulus.api.storage.Snapshot;
import io.annulus.api.storage.Snapshots;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.osgi.NodeAction;
import io.annulus.shell.osgi.SnapshotCompleter;
import java.io.PrintStream;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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
        description =
                "Has a snapshot of this node put in place of all that it stores, at its next start. What it stores now is kept as a snapshot"
                        + " too.")
public final class RestoreCommand extends NodeAction {

    private static final long PATIENCE_MILLIS = 600_000;

    /** Of the 63 that a name may have, so many leave room for "before-" and a number. */
    private static final int NAME_LETTERS = 50;

    @Argument(name = "name", description = "Name of the snapshot; kv:snapshot list shows them.")
    @Completion(SnapshotCompleter.class)
    String name;

    @Option(name = "--dry-run", description = "Tell alone what would happen.")
    boolean dryRun;

    @Option(
            name = "--all-nodes",
            description =
                    "Every node of the cluster is restored, from snapshots of about the same time: this is the latest state there is.")
    boolean allNodes;

    @Option(name = "--cancel", description = "Take back what was asked for; the next start changes nothing.")
    boolean cancel;

    @Option(
            name = "--discard",
            description = "Keep no snapshot of what it stores now, which is lost then: where none can be taken.")
    boolean discard;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Snapshots snapshots = node.storage().snapshots();
        if (cancel) {
            this.<String>await(node, snapshots::forgetRestore);
            out.println("nothing is restored at the next start");
            return;
        }
        Snapshot snapshot = snapshots.list().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException("there is no snapshot '" + name + "'; there are "
                        + snapshots.list().stream().map(Snapshot::name).toList()));
        String what = "snapshot " + name + ", " + snapshot.files() + " files of " + Spans.size(snapshot.bytes())
                + ", takes the place of all that this node stores at its next start";
        if (dryRun) {
            out.println("would do: " + what + (discard ? "; what it stores now would be lost" : ""));
        } else {
            String present = discard ? "lost then" : "snapshot " + keepPresent(node, snapshots);
            this.<String>await(node, done -> snapshots.restore(name, allNodes, done));
            out.println(what + "; what it stores now is " + present);
        }
        out.println(
                allNodes
                        ? "then its reads count at once: right only where every node is restored, since newer writes of others are believed too"
                        : "then its reads count for nothing until it has copied from the others what is newer");
    }

    private String keepPresent(Node node, Snapshots snapshots) throws CommandException, InterruptedException {
        String present = freeName(snapshots);
        try {
            this.<Snapshot>await(node, done -> snapshots.create(present, done));
            return present;
        } catch (CommandException e) {
            throw new CommandException(
                    "nothing is restored, since what this node stores now cannot be kept (" + e.getMessage()
                            + "); --discard restores without keeping it",
                    e);
        }
    }

    private String freeName(Snapshots snapshots) {
        Set<String> taken = snapshots.list().stream().map(Snapshot::name).collect(Collectors.toSet());
        String stem = "before-" + name.substring(0, Math.min(name.length(), NAME_LETTERS)) + "-";
        int number = 1;
        while (taken.contains(stem + number)) {
            number++;
        }
        return stem + number;
    }

    private <T> T await(Node node, Consumer<io.annulus.api.runtime.Completion<T>> operation)
            throws CommandException, InterruptedException {
        return Answers.await(Answers.on(node.loop(), operation), PATIENCE_MILLIS);
    }
}
