package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.HotKey;
import io.annulus.shell.Answers;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.map.KeyForm;
import io.annulus.support.config.Unit;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:hot-keys}. */
@Service
@Command(
        scope = "kv",
        name = "hot-keys",
        description = "Samples the calls of this node's clients, and lists the 20 keys that are read and written most.")
public final class HotKeysCommand extends ListAction {

    private static final int MOST_SECONDS = 600;

    @Option(name = "--hex", description = "Print keys as hexadecimal digits.")
    boolean hex;

    @Option(name = "--seconds", description = "Sampling time, in seconds or with a unit such as 30s or 5m, up to 10m.")
    String time = "5";

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        int millis = (int) TimeUnit.SECONDS.toMillis(Spans.parse("--seconds", time, Unit.SECONDS, 1, MOST_SECONDS));
        Annulus annulus = node.annulus();
        printList(
                out,
                Answers.await(annulus.hotKeys(millis), millis),
                hot -> fields(annulus, hot),
                List.of("Keyspace", "Key", "Reads", "Writes"),
                hot -> List.of(hot.keyspace(), keys(annulus, hot).show(hot.key()), hot.reads(), hot.writes()));
    }

    private KeyForm keys(Annulus annulus, HotKey hot) {
        return new KeyForm(KeyForm.mapOf(annulus, hot.keyspace()), Optional.empty(), hex);
    }

    private JsonObject fields(Annulus annulus, HotKey hot) {
        return new JsonObject()
                .with("keyspace", hot.keyspace())
                .withAll(keys(annulus, hot).fields(hot.key()))
                .with("reads", hot.reads())
                .with("writes", hot.writes());
    }
}
