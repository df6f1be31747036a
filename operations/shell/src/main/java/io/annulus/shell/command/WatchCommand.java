package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.api.bulk.Item;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.Subscription;
import io.annulus.shell.Answers;
import io.annulus.shell.Bytes;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.support.json.Json;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:watch}. */
@Service
@Command(
        scope = "kv",
        name = "watch",
        description = "Prints the value of a key now and after each change, until Ctrl-C."
                + " Without a key it follows the change feed of the keyspace.")
public final class WatchCommand extends MapAction {

    private static final int LOOK_MILLIS = 50;

    /** Each read of an idle feed asks every member, so this keeps it below 200 requests a second. */
    private static final int PAUSE_MILLIS_PER_MEMBER = 6;

    @Option(
            name = "-n",
            aliases = "--count",
            description = "Stop after this many lines. 0 goes on.",
            valueToShowInHelp = "0")
    long count;

    @Option(
            name = "--from",
            description = "Feed cursor from which to continue, as printed with --json.",
            valueToShowInHelp = "")
    String from;

    @Option(
            name = "-j",
            aliases = "--json",
            description = "Print one line of JSON for each change, gap and feed cursor.")
    boolean json;

    @Argument(name = "key", description = "Key to watch.")
    String typedKey;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    private long printed;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        if (count < 0 || typedKey != null && from != null) {
            throw new IllegalArgumentException(
                    count < 0
                            ? "Invalid --count " + count + ". Use 0 or more."
                            : "--from applies only to the change feed. Leave out the key.");
        }
        Keyspace keyspace = open(node);
        if (typedKey == null) {
            follow(node, keyspace, out);
        } else {
            watch(node, keyspace, storedKey(keyspace, typedKey), out);
        }
    }

    /** Only the latest state waits for the console, so a slow one holds up nothing. */
    private void watch(Node node, Keyspace keyspace, byte[] key, PrintStream out)
            throws CommandException, InterruptedException {
        AtomicReference<ReadResult> latest = new AtomicReference<>();
        try (Subscription watch = keyspace.watch(key, (same, now) -> latest.set(now))) {
            while (goesOn(out)) {
                node.console().pause(LOOK_MILLIS);
                Optional.ofNullable(latest.getAndSet(null)).ifPresent(now -> print(out, key, now));
                if (watch.ended().toCompletableFuture().isDone()) {
                    Answers.within(watch.ended(), 0);
                }
            }
        }
    }

    private void follow(Node node, Keyspace keyspace, PrintStream out) throws CommandException, InterruptedException {
        FeedCursor cursor = from == null ? FeedCursor.now() : FeedCursor.parse(from);
        Map<ByteBuffer, Long> previous = Map.of();
        while (goesOn(out)) {
            Changes page = Answers.await(
                    keyspace.changes(cursor), 2L * keyspace.settings().timeoutMillis());
            page.gap().ifPresent(why -> out.println(json ? Json.of(Map.of("gap", why)) : "(gap) " + why));
            Map<ByteBuffer, Long> tags = new HashMap<>();
            boolean isWhole = true;
            for (Item item : page.items().stream()
                    .filter(each -> keys().includes(each.key()))
                    .toList()) {
                tags.put(ByteBuffer.wrap(item.key()), item.result().tag());
                isWhole &= goesOn(out);
                if (isWhole
                        && !Objects.equals(
                                previous.get(ByteBuffer.wrap(item.key())),
                                item.result().tag())) {
                    print(out, item.key(), item.result());
                }
            }
            if (json && isWhole && !page.next().equals(cursor)) {
                out.println(Json.of(Map.of("cursor", page.next().toString())));
            }
            previous = tags;
            cursor = page.next();
            node.console()
                    .pause(
                            page.hasMore()
                                    ? 0
                                    : Math.max(
                                            2 * LOOK_MILLIS,
                                            PAUSE_MILLIS_PER_MEMBER
                                                    * cursor.positions().size()));
        }
    }

    private boolean goesOn(PrintStream out) {
        return (count == 0 || printed < count) && !out.checkError();
    }

    private void print(PrintStream out, byte[] key, ReadResult now) {
        printed++;
        List<byte[]> values = now instanceof ReadResult.Found found
                ? found.siblings().stream().map(Sibling::value).toList()
                : List.of();
        if (json) {
            new JsonObject()
                    .withAll(keys().fields(key))
                    .withEach("values", values, value -> Bytes.fields("value", value, hex))
                    .print(out);
        } else {
            out.println(keys().show(key) + " = "
                    + (values.isEmpty()
                            ? "(absent)"
                            : values.stream()
                                    .map(value -> Bytes.show(value, hex))
                                    .collect(Collectors.joining(" | "))));
        }
    }
}
