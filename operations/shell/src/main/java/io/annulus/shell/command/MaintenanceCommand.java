package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.cluster.NodeId;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import io.annulus.support.json.Json;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** {@code kv:maintenance}. */
@Service
@Command(
        scope = "kv",
        name = "maintenance",
        description = "Turns maintenance mode on or off for this node. Other nodes then prefer other replicas for"
                + " reads, and the node's absence raises no alerts. Restarting the node also ends maintenance."
                + " Without arguments, lists the nodes in maintenance; --json applies only to this list.")
public final class MaintenanceCommand extends ListAction {

    @Argument(name = "state", description = "on or off.")
    @Completion(
            value = StringsCompleter.class,
            values = {"on", "off"})
    String state;

    @Argument(index = 1, name = "span", description = "Maximum duration, such as 90m, up to 30d. Defaults to 1h.")
    String span;

    @Argument(index = 2, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Annulus annulus = node.annulus();
        if (state == null) {
            list(annulus, out);
        } else if (state.equals("on")) {
            long millis = Spans.millis("duration", span == null ? "1h" : span);
            annulus.announceMaintenance(millis);
            out.println("Node " + self(annulus) + " is in maintenance for " + Spans.duration(millis)
                    + " or until it restarts. Run kv:drain before you stop it.");
        } else if (state.equals("off") && span == null) {
            annulus.announceMaintenance(0);
            out.println("Node " + self(annulus) + " is no longer in maintenance.");
        } else {
            throw new CommandException("Invalid arguments. Use kv:maintenance on [DURATION] or kv:maintenance off.");
        }
    }

    private static String self(Annulus annulus) {
        return annulus.status().self().node().name();
    }

    private void list(Annulus annulus, PrintStream out) {
        Map<NodeId, Long> maintenance = annulus.maintenance();
        if (json) {
            out.println(Json.of(StatusJson.maintenance(annulus)));
        } else if (maintenance.isEmpty() && !noFormat) {
            out.println("No node is in maintenance.");
        } else {
            printTable(
                    out,
                    maintenance.entrySet(),
                    List.of("Node", "Remaining"),
                    entry -> List.of(entry.getKey(), Spans.duration(entry.getValue())));
        }
    }
}
