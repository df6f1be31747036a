package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.transfer.Export;
import io.annulus.shell.Keyspaces;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.NodeAction;
import io.annulus.support.path.UserPaths;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:export-verify}. */
@Service
@Command(
        scope = "kv",
        name = "export-verify",
        description = "Reads an export of any keyspace and cluster, and fails if it is incomplete or corrupt."
                + " JSON Lines have no checksums, so it only checks each line and counts the keys.")
public final class ExportVerifyCommand extends NodeAction {

    @Argument(name = "file", required = true, description = "File on this node.")
    String file;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Annulus annulus = node.annulus();
        Keyspace any = node.keyspace(annulus.keyspaces().stream()
                .findFirst()
                .orElseThrow(() -> Keyspaces.unknown("default", annulus))
                .name());
        Path path = UserPaths.of(file).toAbsolutePath();
        Export.Summary summary = KeyspaceAction.withProgress(
                node,
                out,
                "Run it again.",
                progress -> Export.verify(any, path, ExportFiles.formatOf(path, Set.of()), progress));
        out.println(
                summary.startMillis().isPresent()
                        ? "The export is complete and its checksums match. It has " + summary.keys()
                                + " keys, as they were at "
                                + Instant.ofEpochMilli(summary.startMillis().getAsLong()) + "."
                        : "All lines are valid, with " + summary.keys()
                                + " keys. JSON Lines cannot show a changed or missing line, so compare the number with that of the export.");
    }
}
