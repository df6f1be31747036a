package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.map.KeyForm;
import io.annulus.shell.map.MapEntries;
import io.annulus.support.path.UserPaths;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:import}. */
@Service
@Command(
        scope = "kv",
        name = "import",
        description = "Writes the keys of an export or a JSON Lines file to a keyspace, in a cluster of any size."
                + " It checks the whole file before it writes anything.")
public final class ImportCommand extends KeyspaceAction {

    @Option(
            name = "--existing",
            description =
                    "What to do if the keyspace has keys or tombstones: refuse; merge, which keeps later writes and deletes;"
                            + " merge-any-age, which also accepts an export older than tombstone.hours; or overwrite.",
            valueToShowInHelp = "refuse")
    String existing = "refuse";

    @Option(
            name = "--ignore-fields",
            description =
                    "Fields of JSON Lines to leave out although they seem to hold an expiry or a database, separated by commas.",
            valueToShowInHelp = "")
    String ignoredFields = "";

    @Option(name = "--resume", description = "Continue an interrupted import of this file.")
    boolean resume;

    @Argument(name = "file", required = true, description = "File on this node.")
    String file;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Import.Existing policy = Stream.of(Import.Existing.values())
                .filter(each -> each.name().replace('_', '-').equalsIgnoreCase(existing))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "Invalid --existing '" + existing + "'. Use refuse, merge, merge-any-age or overwrite."));
        Keyspace keyspace = node.keyspace(keyspaceName());
        Path path = UserPaths.of(file).toAbsolutePath();
        Optional<MapEntries> map = KeyForm.mapOf(node.annulus(), keyspaceName());
        Import.Result result = withProgress(node, out, "Continue it with --resume.", progress -> {
            FileFormat format = ExportFiles.formatOf(path, Set.copyOf(List.of(ignoredFields.split(","))));
            if (map.isPresent()) {
                try (InputStream in = ExportFiles.open(path)) {
                    map.get().check(format.read(in, keyspace.records()));
                }
            }
            return resume
                    ? Import.resume(keyspace, path, format, progress)
                    : Import.run(keyspace, path, format, policy, progress);
        });
        out.println("Imported " + result.keys() + " keys"
                + result.origin()
                        .map(origin -> ", as they were at " + Instant.ofEpochMilli(origin.startMillis()))
                        .orElse("")
                + ".");
    }
}
