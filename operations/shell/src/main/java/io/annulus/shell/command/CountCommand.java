package io.annulus.shell.command;

import io.annulus.shell.Node;
import io.annulus.support.json.Json;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:count}. */
@Service
@Command(
        scope = "kv",
        name = "count",
        description = "Counts the keys of a keyspace that have a value. It reads the whole keyspace.")
public final class CountCommand extends KeyspaceAction {
    @Option(name = "-j", aliases = "--json", description = "Print one line of JSON.")
    boolean json;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        AtomicLong keys = new AtomicLong();
        forKeys(node.keyspace(keyspaceName()), key -> keys.incrementAndGet() > 0);
        out.println(json ? Json.of(Map.of("keys", keys.get())) : Long.toString(keys.get()));
    }
}
