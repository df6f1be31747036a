package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.ReadResult.Found;
import io.annulus.api.Sibling;
import io.annulus.api.TimedRead;
import io.annulus.shell.Answers;
import io.annulus.shell.Bytes;
import io.annulus.shell.Node;
import io.annulus.shell.Receipts;
import io.annulus.shell.TrailingOptions;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** {@code kv:get}. */
@Service
@Command(
        scope = "kv",
        name = "get",
        description =
                "Prints the most recent value of a key, or its siblings if writes are in conflict. Exits with 2 if"
                        + " the key is (absent) or (deleted). With --json, the field 'state' distinguishes the two.")
public final class GetCommand extends SessionAction {

    @Option(
            name = "-r",
            aliases = "--replicas",
            description = "Read consistency level: one, quorum, all, atomic (quorum with write-back),"
                    + " or 1 to N replicas. A maximum age such as 5s allows a result that this"
                    + " node read within that time, and behind=5 one that misses up to 5 writes."
                    + " Defaults to the keyspace's R.",
            valueToShowInHelp = "")
    @Completion(
            value = StringsCompleter.class,
            values = {"one", "quorum", "all", "atomic"})
    String replicas;

    @Option(
            name = "--context",
            description =
                    "Print the causal context, with which a put or delete replaces only the versions that were read,"
                            + " and the values that lost to a later write that did not see them.")
    boolean showContext;

    @Option(
            name = "--receipt",
            description = "Print the receipt, which lists the replicas that responded and the guarantee that was met.")
    boolean showReceipt;

    @Option(
            name = "--expiry",
            description =
                    "Print when the key expires. With --json, a key that expires gets the fields expiresMillis and"
                            + " remainingMillis.")
    boolean showExpiry;

    @Argument(index = 1, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    void run(Node node, Keyspace keyspace, byte[] key, PrintStream out) throws Exception {
        ReadOptions options = readOptions(keyspace, replicas);
        options = session().map(options::withSession).orElse(options);
        Optional<TimedRead> timed = showExpiry
                ? Optional.of(Answers.await(keyspace.getTimed(key, options), options.timeoutMillis()))
                : Optional.empty();
        ReadResult result = timed.isPresent()
                ? timed.get().result()
                : Answers.await(keyspace.get(key, options), options.timeoutMillis());
        if (json) {
            fields(key, result)
                    .withIfPresent(
                            "expiresMillis", timed.flatMap(TimedRead::expiry).map(Instant::toEpochMilli))
                    .withIfPresent(
                            "remainingMillis",
                            timed.flatMap(TimedRead::remaining).map(left -> left.toMillis()))
                    .print(out);
        } else {
            printText(out, result);
            // A script takes the whole output for the value.
            if (!showContext && !result.passedOver().isEmpty() && node.console().columns() > 0) {
                out.println("(Earlier concurrent writes were passed over. --context lists their values.)");
            }
            timed.filter(any -> result instanceof Found).ifPresent(read -> out.println("expires: " + expiry(read)));
        }
        if (!(result instanceof Found)) {
            answerNo();
        }
    }

    private void printText(PrintStream out, ReadResult result) {
        List<Sibling> siblings = siblings(result);
        if (siblings.size() == 1) {
            out.println(Bytes.show(siblings.get(0).value(), hex));
        } else if (siblings.isEmpty()) {
            out.println("(" + state(result) + ")");
        } else {
            if (!unmerged(result).isEmpty()) {
                out.println("not merged: " + unmerged(result));
            }
            printSiblings(out, siblings);
        }
        if (showContext) {
            result.passedOver()
                    .forEach(lost -> out.println("passed over: " + Bytes.show(lost.value(), hex) + " (" + lost.dot()
                            + ", written " + Instant.ofEpochMilli(lost.writtenMillis()) + ")"));
        }
        if (showContext || siblings.size() > 1) {
            out.println("context: " + result.context());
        }
        if (showReceipt) {
            out.println("receipt: " + Receipts.line(result.receipt()));
        }
        printSession(out);
    }

    private static String expiry(TimedRead read) {
        return read.expiry()
                .map(end -> end + " (in " + read.remaining().orElseThrow().toMillis() + " ms)")
                .orElse("never");
    }

    private static String unmerged(ReadResult result) {
        return result instanceof Found found ? found.unmerged() : "";
    }

    private void printSiblings(PrintStream out, List<Sibling> siblings) {
        List<List<?>> rows = new ArrayList<>();
        for (Sibling sibling : siblings) {
            rows.add(List.of(
                    rows.size() + 1,
                    Bytes.show(sibling.value(), hex),
                    sibling.dot(),
                    Instant.ofEpochMilli(sibling.writtenMillis())));
        }
        out.println(siblings.size()
                + " siblings from concurrent writes. To replace them, use kv:put, with --context to keep later ones.");
        Tables.print(out, true, List.of("#", "Value", "Dot", "Written"), rows);
    }

    private JsonObject fields(byte[] key, ReadResult result) {
        JsonObject fields =
                fields(key).with("state", state(result)).withEach("siblings", siblings(result), this::timedFields);
        if (!result.passedOver().isEmpty()) {
            fields.withEach("passedOver", result.passedOver(), this::timedFields);
        }
        return fields.withIf(!unmerged(result).isEmpty(), "unmerged", unmerged(result))
                .with("context", result.context().toString())
                .with("receipt", fields(result.receipt()))
                .withIfPresent("session", sessionToken());
    }

    private JsonObject timedFields(Sibling sibling) {
        return fields(sibling).with("writtenMillis", sibling.writtenMillis());
    }

    private static List<Sibling> siblings(ReadResult result) {
        return result instanceof Found found ? found.siblings() : List.of();
    }

    private static String state(ReadResult result) {
        if (result instanceof Found) {
            return "found";
        }
        return result instanceof ReadResult.Tombstone ? "deleted" : "absent";
    }
}
