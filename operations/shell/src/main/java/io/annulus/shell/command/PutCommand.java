package io.annulus.shell.command;

import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.shell.Answers;
import io.annulus.shell.Bytes;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import java.io.PrintStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:put}. */
@Service
@Command(
        scope = "kv",
        name = "put",
        description = "Stores or overwrites the value of a key."
                + " In a map that kv:keyspaces lists, it refuses a key or value that is not of the map's types.")
public final class PutCommand extends WriteAction {

    @Option(
            name = "--ttl",
            description = "Time to live, such as 30s, 5m, 12h or 7d. Defaults to the keyspace's TTL, if any.",
            valueToShowInHelp = "")
    String ttl;

    @Option(
            name = "--expires",
            description =
                    "When the value expires: an instant such as 2030-01-01T00:00:00Z, never, or keep for the key's"
                            + " current expiry. With keep, --ttl applies only if the key has no value.",
            valueToShowInHelp = "")
    String expires;

    @Option(
            name = "--add",
            description =
                    "Add the value as a sibling, and replace nothing. Needs a causal keyspace. In one with a merge"
                            + " function, that is the default.")
    boolean add;

    @Option(name = "--replace", description = "Overwrite in a keyspace with a merge function too.")
    boolean replace;

    @Option(
            name = "--if-absent",
            description =
                    "Write only if the key has no value. Needs a linearizable keyspace. Exits with 2 if it has one.")
    boolean ifAbsent;

    @Argument(index = 1, name = "value", required = true, description = "Value.")
    String typedValue;

    @Argument(index = 2, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Override
    void run(Node node, Keyspace plain, byte[] key, PrintStream out) throws Exception {
        Keyspace keyspace = expires == null ? plain : plain.withExpiry(expiry());
        byte[] value = Bytes.parse("value", typedValue, hex);
        keys().map().ifPresent(map -> map.check(key, value));
        WriteOptions options = options(keyspace, key);
        if (ttl != null) {
            options = options.withTtlMillis(Spans.ttlMillis("--ttl", ttl));
        }
        checkChoice(keyspace);
        if (!json && TrailingOptions.isOption(this, typedValue)) {
            out.println("'" + typedValue + "' was taken as the value, not as an option.");
        }
        if (ifAbsent || ifVersion != null) {
            writeIf(keyspace, key, expectedVersion().orElse(Expected.absent()), Optional.of(value), options, out);
            return;
        }
        if (add || replace) {
            options = options.withContext(add ? Context.NONE : Context.CURRENT);
        }
        print(out, fields(key), "written", Answers.await(keyspace.put(key, value, options), options.timeoutMillis()));
    }

    private void checkChoice(Keyspace keyspace) {
        if (Stream.of(ifAbsent, ifVersion != null, add, replace)
                        .filter(isGiven -> isGiven)
                        .count()
                > 1) {
            throw new IllegalArgumentException(
                    "Use only one of --if-absent, --if-version, --add and --replace. Nothing was changed.");
        }
        if (context != null && (add || replace)) {
            throw new IllegalArgumentException((add ? "--add" : "--replace")
                    + " and --context cannot be combined, because each says what to replace. Nothing was changed.");
        }
        if (add && keyspace.settings().mode() != KeyspaceMode.CAUSAL) {
            throw new IllegalArgumentException(
                    "--add needs a causal keyspace, but '" + keyspace.settings().name() + "' is "
                            + keyspace.settings().mode().text() + ". Nothing was changed.");
        }
    }

    private Expiry expiry() {
        try {
            return switch (expires) {
                case "keep" -> Expiry.keep();
                case "never" -> Expiry.never();
                default -> Expiry.at(Instant.parse(expires));
            };
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "--expires '" + expires
                            + "' is invalid. Use an instant such as 2030-01-01T00:00:00Z, never or keep. Nothing was changed.",
                    e);
        }
    }
}
