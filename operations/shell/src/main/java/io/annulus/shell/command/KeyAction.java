package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.Sibling;
import io.annulus.shell.Bytes;
import io.annulus.shell.Levels;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Option;

/** A command about one key: the options that all of these share. */
abstract class KeyAction extends MapAction {

    @Option(
            name = "--timeout",
            description = "Timeout, such as 500ms, 2s or 1m. Defaults to the keyspace's timeoutMillis.",
            valueToShowInHelp = "")
    String timeout;

    @Option(name = "-j", aliases = "--json", description = "Print one line of JSON.")
    boolean json;

    @Argument(index = 0, name = "key", required = true, description = "Key, 1 to 1024 bytes.")
    String typedKey;

    @Override
    protected final void run(Node node, PrintStream out) throws Exception {
        Keyspace keyspace = open(node);
        run(node, keyspace, storedKey(keyspace, typedKey), out);
    }

    abstract void run(Node node, Keyspace keyspace, byte[] key, PrintStream out) throws Exception;

    /** What was typed, or else what the keyspace says. */
    final int timeoutMillis(Keyspace keyspace) {
        return timeout == null ? keyspace.settings().timeoutMillis() : Spans.timeoutMillis("--timeout", timeout);
    }

    /** @param replicas the read consistency level as typed, or null */
    final ReadOptions readOptions(Keyspace keyspace, String replicas) {
        return (replicas == null ? ReadOptions.defaults() : Levels.read(replicas))
                .withTimeoutMillis(timeoutMillis(keyspace));
    }

    /** The first fields of JSON output. */
    final JsonObject fields(byte[] key) {
        return new JsonObject().with("keyspace", keyspaceName()).withAll(keys().fields(key));
    }

    final JsonObject fields(Sibling sibling) {
        return new JsonObject()
                .withAll(Bytes.fields("value", sibling.value(), hex))
                .with("dot", sibling.dot().toString());
    }

    static JsonObject fields(Receipt receipt) {
        return new JsonObject()
                .with("guarantee", receipt.guarantee().name())
                .with("ringEpoch", receipt.ringEpoch())
                .with("copies", receipt.copies())
                .with("required", receipt.required())
                .with("received", receipt.received())
                .with("admittedOwners", receipt.admittedOwners())
                .with("otherOwners", receipt.otherOwners())
                .with("standIns", receipt.standIns())
                .with("domains", receipt.domains())
                .with("fallbacks", receipt.fallbacks())
                .with("ageMillis", receipt.ageMillis())
                .withEach(
                        "replicas",
                        receipt.replicas(),
                        answer -> new JsonObject()
                                .with("node", answer.node())
                                .with("rack", answer.rack())
                                .with("role", answer.role().name())
                                .with("outcome", answer.outcome().name())
                                .with("durability", answer.durability())
                                .with("admitted", answer.admitted()));
    }
}
