package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.DrainStatus;
import io.annulus.api.DrainStatus.Phase;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.osgi.NodeAction;
import io.annulus.spi.health.HealthVerdict;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:drain}. */
@Service
@Command(
        scope = "kv",
        name = "drain",
        description = "Prepares this node for shutdown. The node unregisters its keyspace services, refuses new"
                + " operations, completes those in flight, delivers its hints and flushes its"
                + " memtables. An orderly shutdown does the same with a time limit of a few seconds.")
public final class DrainCommand extends NodeAction {

    private static final long LOOK_MILLIS = 500;

    @Option(
            name = "--within",
            description = "Time limit for completing in-flight operations and delivering hints, such as 30s.",
            valueToShowInHelp = "60s")
    String within = "60s";

    @Option(name = "--undo", description = "Undo the drain, so that the node serves again.")
    boolean undo;

    @Option(
            name = "--check",
            description = "Only report whether the cluster can spare this node now. Exits with 2 if it cannot.")
    boolean check;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Annulus annulus = node.annulus();
        if (check) {
            check(annulus, out);
            return;
        }
        if (undo) {
            undo(annulus, out);
            return;
        }
        DrainStatus end = follow(node, annulus.drain(Spans.timeoutMillis("--within", within)), out);
        if (end.phase() != Phase.DONE) {
            throw new CommandException(
                    "The node is not drained, because the drain was undone or the node is already stopping.");
        }
        out.println("Node " + annulus.status().self().node()
                + " is drained. Stop it now, or run kv:drain --undo to serve again.");
        if (!end.problem().isEmpty()) {
            throw new CommandException("The drain is incomplete: " + end.problem());
        }
    }

    private void check(Annulus annulus, PrintStream out) throws CommandException {
        if (undo) {
            throw new CommandException("Use either --check or --undo. Nothing was changed.");
        }
        List<String> objections = HealthVerdict.notStoppable(annulus);
        if (objections.isEmpty()) {
            out.println("The node may be stopped now.");
        } else {
            objections.forEach(objection -> out.println("Do not stop the node now: " + objection + "."));
            answerNo();
        }
    }

    private static void undo(Annulus annulus, PrintStream out) {
        boolean drained = annulus.drainStatus().phase() != Phase.NONE;
        annulus.undoDrain();
        out.println(drained ? "The node is serving again." : "The node was not drained. Nothing was changed.");
    }

    private static DrainStatus follow(Node node, CompletionStage<DrainStatus> drain, PrintStream out)
            throws CommandException, InterruptedException {
        ProgressLine line = new ProgressLine(out, node.console().columns());
        try {
            Optional<DrainStatus> end = Optional.empty();
            while (end.isEmpty()) {
                DrainStatus now = node.annulus().drainStatus();
                line.show(now.phase(), text(now));
                end = Answers.within(drain, LOOK_MILLIS);
            }
            line.end();
            return end.get();
        } catch (InterruptedException e) {
            line.end();
            out.println("The drain continues. Run kv:drain to follow it again, or kv:drain --undo to undo it.");
            throw e;
        }
    }

    private static String text(DrainStatus status) {
        return switch (status.phase()) {
            case NONE -> "starting";
            case OPERATIONS -> "waiting for " + status.operations() + " operations in flight";
            case HINTS -> "delivering " + status.hints() + " hints";
            case FLUSH -> "flushing memtables";
            case DONE -> "done";
        };
    }
}
