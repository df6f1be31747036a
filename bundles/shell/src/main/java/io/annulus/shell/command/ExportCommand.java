package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.shell.Node;
import io.annulus.shell.transfer.JsonLines;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:export}. */
@Service
@Command(
        scope = "kv",
        name = "export",
        description = "Writes all keys of a keyspace, from the whole cluster, to a file on this node."
                + " Run it again to continue an interrupted export.")
public final class ExportCommand extends KeyspaceAction {

    @Option(
            name = "--format",
            description = "exact (versions, tombstones and checksums) or jsonl (JSON Lines, for other tools)."
                    + " By default jsonl for a name that ends in .jsonl, .ndjson or .json, and otherwise exact.",
            valueToShowInHelp = "")
    String format;

    @Argument(name = "file", required = true, description = "File to create.")
    String file;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        String chosen = format != null
                ? format
                : file.toLowerCase(Locale.ROOT).matches(".*\\.(jsonl|ndjson|json)") ? "jsonl" : "exact";
        FileFormat layout =
                switch (chosen) {
                    case "exact" -> FileFormat.EXACT;
                    case "jsonl" -> new JsonLines();
                    default ->
                        throw new IllegalArgumentException("Invalid --format '" + format + "'. Use exact or jsonl.");
                };
        Keyspace keyspace = node.keyspace(keyspaceName);
        Path path = Path.of(file).toAbsolutePath();
        long keys = withProgress(
                node,
                out,
                "Run the same command to continue.",
                progress -> Export.run(keyspace, path, layout, progress));
        out.println("Exported " + keys + " keys to " + path + ".");
    }
}
