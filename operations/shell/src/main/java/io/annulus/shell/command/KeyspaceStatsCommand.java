package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.shell.Keyspaces;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.KeyspaceCompleter;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.StorageFigures;
import java.io.PrintStream;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:keyspace-stats}. */
@Service
@Command(
        scope = "kv",
        name = "keyspace-stats",
        description = "Shows each keyspace's operation counts, latency and storage"
                + " statistics on this node. Counts start when the node starts.")
public final class KeyspaceStatsCommand extends ListAction {

    @Argument(name = "keyspace", description = "Show the details of this keyspace.")
    @Completion(KeyspaceCompleter.class)
    String name;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Annulus annulus = node.annulus();
        StorageFigures storage = node.await(StorageEngine.class).figures();
        List<KeyspaceStats> all = annulus.keyspaces().stream()
                .filter(settings -> name == null || name.equals(settings.name()))
                .map(settings -> stats(annulus, storage, settings))
                .toList();
        if (name != null && all.isEmpty()) {
            throw Keyspaces.unknown(name, annulus);
        }
        if (json || name == null) {
            printList(out, all, KeyspaceStats::fields, KeyspaceStats.COLUMNS, KeyspaceStats::row);
        } else {
            all.get(0).print(out, !noFormat);
        }
    }

    private static KeyspaceStats stats(Annulus annulus, StorageFigures storage, KeyspaceSettings settings) {
        return new KeyspaceStats(
                KeyspacesCommand.fields(settings, Quorums.latest(annulus.ring(), settings, List.of())),
                annulus.operations().stream()
                        .filter(figures -> figures.keyspace().equals(settings.name()))
                        .toList(),
                storage.tables().stream()
                        .filter(table -> table.name().equals(settings.name()))
                        .findFirst());
    }
}
