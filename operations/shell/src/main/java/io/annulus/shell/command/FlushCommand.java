package io.annulus.shell.command;

import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.KeyspaceCompleter;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.TableFigures;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:flush}. */
@Service
@Command(
        scope = "kv",
        name = "flush",
        description = "Flushes this node's memtables to SSTables and shows what was written. A flush shortens"
                + " commit log replay at the next start. Synced writes are durable without it.")
public final class FlushCommand extends ListAction {

    private static final long LOOK_MILLIS = 100;

    @Argument(
            name = "keyspace",
            description =
                    "Show only this keyspace. All keyspaces are flushed together, because they share one commit log.")
    @Completion(KeyspaceCompleter.class)
    String name;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Option(name = "--timeout", description = "How long to wait. The flush continues after the timeout.")
    String timeout = "60s";

    /** What became of one table. */
    private record Written(String table, long memoryBytes, long flushedBytes, int sstables) {

        List<?> row() {
            return List.of(table, Spans.size(memoryBytes), Spans.size(flushedBytes), sstables);
        }

        JsonObject fields() {
            return new JsonObject()
                    .with("table", table)
                    .with("memoryBytes", memoryBytes)
                    .with("flushedBytes", flushedBytes)
                    .with("sstables", sstables);
        }
    }

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        StorageEngine storage = node.await(StorageEngine.class);
        Map<String, TableFigures> before = tables(storage);
        if (name != null && !before.containsKey(name)) {
            throw new CommandException("This node has no table for keyspace '" + name + "'. Its tables are "
                    + String.join(", ", before.keySet()) + ".");
        }
        await(node, storage.flushNow(), Spans.millis("--timeout", timeout));
        List<Written> written = tables(storage).values().stream()
                .filter(table -> name == null || name.equals(table.name()))
                .filter(table -> before.containsKey(table.name()))
                .map(table -> written(before.get(table.name()), table))
                .toList();
        printList(out, written, Written::fields, List.of("Keyspace", "Memtables", "Flushed", "SSTables"), Written::row);
    }

    private static void await(Node node, Job job, long millis) throws CommandException, InterruptedException {
        for (long waited = 0; !job.state().isEnd(); waited += LOOK_MILLIS) {
            if (waited >= millis) {
                throw new CommandException("The flush did not finish within " + Spans.duration(millis)
                        + (job.state() == Job.State.PAUSED ? " and is paused" : "")
                        + ". It continues in the background. Run kv:storage to see its progress.");
            }
            node.console().pause(LOOK_MILLIS);
        }
        if (job.state() != Job.State.DONE) {
            throw new CommandException("The flush failed: "
                    + job.cause().map(Throwable::getMessage).orElse("the storage engine is closing."));
        }
    }

    private static Map<String, TableFigures> tables(StorageEngine storage) {
        Map<String, TableFigures> tables = new LinkedHashMap<>();
        storage.figures().tables().forEach(table -> tables.putIfAbsent(table.name(), table));
        return tables;
    }

    private static Written written(TableFigures before, TableFigures after) {
        return new Written(
                after.name(), before.memtableBytes(), after.flushedBytes() - before.flushedBytes(), after.sstables());
    }
}
