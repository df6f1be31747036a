package io.annulus.shell.command;

import io.annulus.shell.Node;
import io.annulus.support.json.Json;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:keys}. */
@Service
@Command(
        scope = "kv",
        name = "keys",
        description = "Lists the keys of a keyspace that have a value, in no meaningful order."
                + " A key of a named TypedMap is shown as [MAP] KEY, and has the JSON fields map and mapKey.")
public final class KeysCommand extends MapAction {

    @Option(
            name = "-n",
            aliases = "--limit",
            description = "Stop after this many keys. 0 lists all.",
            valueToShowInHelp = "0")
    long limit;

    @Option(name = "-j", aliases = "--json", description = "Print one line of JSON for each key.")
    boolean json;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        if (limit < 0) {
            throw new IllegalArgumentException("Invalid --limit " + limit + ". Use 1 or more, or 0 for all keys.");
        }
        AtomicLong listed = new AtomicLong();
        forKeys(open(node), key -> {
            if (!keys().includes(key)) {
                return true;
            }
            out.println(json ? Json.of(keys().fields(key)) : keys().show(key));
            return listed.incrementAndGet() != limit && !out.checkError();
        });
    }
}
