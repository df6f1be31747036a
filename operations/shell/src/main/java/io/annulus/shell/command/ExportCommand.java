package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.transfer.JsonLines;
import io.annulus.support.path.UserPaths;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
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
                + " It discards what an interrupted export has left, unless you give --resume.")
public final class ExportCommand extends KeyspaceAction {

    @Option(
            name = "--format",
            description = "exact (versions, tombstones and checksums) or jsonl (JSON Lines, for other tools)."
                    + " By default jsonl for a name that ends in .jsonl, .ndjson or .json, and otherwise exact.",
            valueToShowInHelp = "")
    String format;

    @Option(
            name = "--resume",
            description =
                    "Continue an interrupted export. The file may then lack writes and deletes since the first attempt began.")
    boolean resume;

    @Option(
            name = "--accept-missing",
            description =
                    "Export although unreachable nodes, undelivered hints or a range in doubt could hide acknowledged writes.")
    boolean acceptsMissing;

    @Argument(name = "file", required = true, description = "File to create.")
    String file;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        String chosen = format != null ? format : ExportFiles.hasJsonName(file) ? "jsonl" : "exact";
        FileFormat layout = switch (chosen) {
            case "exact" -> FileFormat.EXACT;
            case "jsonl" -> new JsonLines();
            default -> throw new IllegalArgumentException("Invalid --format '" + format + "'. Use exact or jsonl.");
        };
        Keyspace keyspace = node.keyspace(keyspaceName());
        Path path = UserPaths.of(file).toAbsolutePath();
        long keys = withProgress(
                node,
                out,
                "Run it again, or continue it with --resume.",
                progress -> resume
                        ? Export.resume(keyspace, path, layout, progress).keys()
                        : acceptsMissing
                                ? Export.runAcceptingMissing(keyspace, path, layout, progress)
                                : Export.run(keyspace, path, layout, progress));
        out.println("Exported " + keys + " keys to " + path + ".");
    }
}
