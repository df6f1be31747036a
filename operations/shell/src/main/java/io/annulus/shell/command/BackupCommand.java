package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.admin.Problem;
import io.annulus.api.backup.Backup;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.backup.BackupGap;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.backup.Backups;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import io.annulus.support.json.JsonObject;
import io.annulus.support.path.UserPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** {@code kv:backup}. */
@Service
@Command(
        scope = "kv",
        name = "backup",
        description =
                "Takes, lists, verifies and restores backups of the whole cluster. annulus.backup.cfg schedules them.")
public final class BackupCommand extends ListAction {
    private static final Pattern BACKUP_NAME = Pattern.compile("\\d{8}T\\d{6}Z-\\p{XDigit}{16}-\\d+");

    @Argument(
            index = 0,
            name = "action",
            description =
                    "list, status (exit code 2 if something is wrong, such as a failed, overdue or vanished backup), create, verify, gaps (the ranges that an incomplete backup may lack), restore, abandon to give up an unfinished restore, or end-series when backups are no longer wanted.")
    @Completion(
            value = StringsCompleter.class,
            values = {"list", "status", "create", "verify", "gaps", "restore", "abandon", "end-series"})
    String action = "list";

    @Argument(
            index = 1,
            name = "path",
            description =
                    "For list, verify, gaps and restore: the folder of a backup on this node, or a directory, of which the last backup is used. By default the configured directory.")
    String path;

    @Argument(index = 2, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Option(
            name = "-k",
            aliases = "--keyspace",
            multiValued = true,
            description = "Restore only this keyspace. May be repeated.")
    List<String> keyspaces;

    @Option(
            name = "--accept-incomplete",
            description = "Restore the backup of this name, although it may lack acknowledged writes.")
    String incomplete;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        if (keyspaces != null && !action.equals("restore")) {
            throw new CommandException("kv:backup " + action + " takes no -k. Only a restore can choose keyspaces.");
        }
        if (incomplete != null && !action.equals("restore")) {
            throw new CommandException("kv:backup " + action + " takes no --accept-incomplete. Only a restore does.");
        }
        if (path != null && Set.of("status", "create", "abandon", "end-series").contains(action)) {
            throw new CommandException("kv:backup " + action + " takes no path, but got '" + path
                    + "'. Set the directory in annulus.backup.cfg.");
        }
        Backups backups = node.await(Backups.class);
        Set<String> chosen = keyspaces == null ? Set.of() : new TreeSet<>(keyspaces);
        switch (action) {
            case "list" -> list(backups.list(place(backups)), out);
            case "status" -> status(backups, node.await(Annulus.class), out);
            case "create" -> follow(node, out, "Created", backups::create);
            case "verify" -> follow(node, out, "Verified", progress -> backups.verify(lastOrPlace(backups), progress));
            case "gaps" -> gaps(backups.gaps(lastOrPlace(backups)), out);
            case "restore" ->
                follow(
                        node,
                        out,
                        "Restored",
                        progress -> incomplete == null
                                ? backups.restore(place(backups), chosen, progress)
                                : backups.restoreIncomplete(place(backups), incomplete, chosen, progress));
            case "end-series" -> {
                backups.endSeries();
                printResult(
                        out,
                        Map.of("ended", true),
                        "Ended the series. Its backups stay until you delete them. If any node has a path, it begins a new series.");
            }
            case "abandon" -> {
                backups.abandonRestore();
                printResult(
                        out,
                        Map.of("abandoned", true),
                        "Abandoned the restore. The keys that it has written stay, and the others now read as absent."
                                + " Backups resume in a new series, with these partial contents.");
            }
            default ->
                throw new CommandException("Unknown action '" + action
                        + "'. Use list, status, create, verify, gaps, restore, abandon or end-series.");
        }
    }

    /** The bare name of a backup is looked for in the node's directory first. */
    private Path place(Backups backups) throws IOException {
        if (path == null) {
            return backups.status()
                    .directory()
                    .orElseThrow(() -> new IllegalStateException(
                            "This node has no backup directory. Name one, or set path in annulus.backup.cfg."));
        }
        Optional<Path> own = BACKUP_NAME.matcher(path).matches() ? folderOf(backups, path) : Optional.empty();
        return own.orElseGet(() -> UserPaths.of(path).toAbsolutePath());
    }

    /** Without a path, the cluster's last backup is meant, whatever else the directory holds. */
    private Path lastOrPlace(Backups backups) throws IOException {
        BackupStatus status = backups.status();
        Optional<BackupStatus.Attempt> last = status.lastIncomplete().or(status::lastGood);
        Optional<Path> own =
                path == null && last.isPresent() ? folderOf(backups, last.get().name()) : Optional.empty();
        return own.isPresent() ? own.get() : place(backups);
    }

    private static Optional<Path> folderOf(Backups backups, String name) throws IOException {
        Optional<Path> directory = backups.status().directory();
        return directory.isEmpty()
                ? Optional.empty()
                : backups.list(directory.get()).stream()
                        .map(BackupFolder::path)
                        .filter(folder -> folder.endsWith(name))
                        .findAny();
    }

    private void follow(Node node, PrintStream out, String verb, KeyspaceAction.Work<BackupFolder> work)
            throws CommandException, InterruptedException {
        PrintStream display =
                json ? new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) : out;
        BackupFolder folder = KeyspaceAction.withProgress(node, display, "Run it again.", work);
        Backup backup = folder.backup().orElseThrow();
        printResult(
                out,
                fields(folder),
                verb + " " + folder.path() + ": " + backup.totalKeys() + " keys of "
                        + backup.keys().keySet() + " as of " + Instant.ofEpochMilli(backup.startMillis()) + ", "
                        + Spans.size(backup.bytes()) + "."
                        + folder.fault().map(fault -> " " + fault).orElse(""));
    }

    private void gaps(List<BackupGap> gaps, PrintStream out) {
        printList(
                out,
                gaps,
                BackupCommand::fields,
                List.of("Keyspace", "First token", "Last token", "Cause", "Nodes"),
                gap -> List.of(
                        gap.range().keyspace(),
                        gap.range().first().toString(),
                        gap.range().last().toString(),
                        gap.cause(),
                        String.join(" ", gap.nodes())));
    }

    private void list(List<BackupFolder> folders, PrintStream out) {
        printList(
                out,
                folders,
                BackupCommand::fields,
                List.of("Backup", "Node", "Keys", "Size", "State"),
                folder -> List.of(
                        String.valueOf(folder.path().getFileName()),
                        folder.backup().map(Backup::node).orElse(""),
                        folder.backup()
                                .map(backup -> Long.toString(backup.totalKeys()))
                                .orElse(""),
                        folder.backup()
                                .map(backup -> Spans.size(backup.bytes()))
                                .orElse(""),
                        folder.fault().orElse("complete")));
    }

    private void status(Backups backups, Annulus annulus, PrintStream out) {
        BackupStatus status = backups.status();
        JsonObject fields =
                new JsonObject().withIfPresent("directory", status.directory().map(Path::toString));
        status.running().ifPresent(attempt -> add(fields, "running", attempt));
        status.lastGood().ifPresent(attempt -> add(fields, "lastGood", attempt));
        status.lastIncomplete().ifPresent(attempt -> add(fields, "lastIncomplete", attempt));
        fields.with("ageSeconds", status.ageMillis() / 1_000)
                .with("overdue", status.isOverdue())
                .withIfPresent("failure", status.failure())
                .withIfPresent("restoring", status.restoring());
        List<String> others = annulus.diagnose().stream()
                .filter(problem -> problem.kind().equals(Problem.BACKUP))
                .map(Problem::message)
                .filter(message -> status.failure().filter(message::startsWith).isEmpty())
                .toList();
        fields.withIf(!others.isEmpty(), "problem", String.join(" ", others));
        printMap(out, fields, "Backups");
        if (!json && status.directory().isEmpty()) {
            out.println("This node takes no backups. See path in annulus.backup.cfg.");
        }
        if (!others.isEmpty()
                || status.isOverdue()
                || status.failure().isPresent()
                || status.restoring().isPresent()) {
            answerNo();
        }
    }

    private static void add(JsonObject fields, String name, BackupStatus.Attempt attempt) {
        fields.put(name, attempt.name());
        fields.put(name + "Node", attempt.node());
    }

    private static JsonObject fields(BackupGap gap) {
        return new JsonObject()
                .with("keyspace", gap.range().keyspace())
                .with("first", gap.range().first().toString())
                .with("last", gap.range().last().toString())
                .with("cause", gap.cause())
                .with("nodes", gap.nodes());
    }

    private static JsonObject fields(BackupFolder folder) {
        JsonObject fields = new JsonObject()
                .with("path", folder.path().toString())
                .with("complete", folder.fault().isEmpty())
                .withIfPresent("fault", folder.fault());
        folder.backup().ifPresent(backup -> {
            fields.put("series", backup.series());
            fields.put("number", backup.number());
            fields.put("startMillis", backup.startMillis());
            fields.put("node", backup.node());
            fields.put("keys", backup.keys());
            fields.put("bytes", backup.bytes());
        });
        return fields;
    }
}
