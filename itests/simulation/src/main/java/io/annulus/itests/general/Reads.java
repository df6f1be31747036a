package io.annulus.itests.general;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.Sibling;
import io.annulus.api.WriteOptions;
import io.annulus.api.type.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads any key of the ledger, and has the ledger judge the result. */
final class Reads {

    /** Each increment of a counter has a digit of its own to the base 4, so the sum shows how often it was applied. */
    static final int DIGITS = 30;

    /** Begins the values of increments, and names the field of a map that has them. */
    static final String DIGIT = "digit";

    /**
     * @param current the values that were not passed over
     * @param context that of a plain key
     */
    record Seen(Set<String> values, Set<String> current, Context context, Receipt receipt) {

        Seen(Set<String> values, Context context, Receipt receipt) {
            this(values, values, context, receipt);
        }
    }

    private Reads() {}

    /** A read that must keep the promises that its receipt implies. */
    static void read(Call call, String how, Key key, ReadOptions options, Consumer<Seen> then) {
        call.send(any -> fetch(call, key, options), seen -> {
            judge(call, how, key, seen);
            then.accept(seen);
        });
    }

    static void judge(Call call, String how, Key key, Seen seen) {
        call.stage()
                .note(call + " read " + key + " = " + seen.values()
                        + (seen.current().equals(seen.values()) ? "" : ", current " + seen.current()) + ": "
                        + seen.receipt().summary());
        call.stage().ledger.judge(call, how, key, seen, fact -> fact.overlaps() && Call.overlaps(seen.receipt()));
    }

    static CompletionStage<Seen> fetch(Call call, Key key, ReadOptions options) {
        Keyspace keyspace = call.keyspace();
        if (key.isCounter()) {
            return keyspace.counter(key.bytes())
                    .with(options, WriteOptions.defaults())
                    .read()
                    .thenApply(sum -> new Seen(digitsOf(call, key, sum.value()), Context.NONE, sum.receipt()));
        }
        if (key.isSet()) {
            return keyspace.set(key.bytes())
                    .with(options, WriteOptions.defaults())
                    .read()
                    .thenApply(set -> new Seen(Call.texts(set.value()), Context.NONE, set.receipt()));
        }
        if (key.isRegister()) {
            return keyspace.register(key.bytes())
                    .with(options, WriteOptions.defaults())
                    .read()
                    .thenApply(register -> new Seen(Call.texts(register.value()), Context.NONE, register.receipt()));
        }
        if (key.isMap()) {
            return keyspace.map(key.bytes())
                    .with(options, WriteOptions.defaults())
                    .read()
                    .thenApply(map -> new Seen(valuesOf(call, key, map.value()), Context.NONE, map.receipt()));
        }
        return keyspace.get(key.bytes(), options).thenApply(result -> seen(call, result));
    }

    static Seen seen(Call call, ReadResult result) {
        if (call.space() == Space.MERGED
                && result instanceof ReadResult.Found found
                && found.siblings().size() > 1
                && found.unmerged().isEmpty()) {
            call.stage()
                    .violation(
                            "merge",
                            "a read at " + call + " has the siblings " + Call.texts(result.values())
                                    + " without a reason");
        }
        if (!call.space().isCausal() && !result.passedOver().isEmpty()) {
            call.stage()
                    .violation(
                            "discard",
                            "a read of " + call.space().keyspace + " at " + call + " has passed over a value");
        }
        return new Seen(Call.texts(result.values()), Call.texts(current(result)), result.context(), result.receipt());
    }

    static List<byte[]> current(ReadResult result) {
        return result instanceof ReadResult.Found found
                ? found.siblings().stream().map(Sibling::value).toList()
                : List.of();
    }

    static String digit(int digit) {
        return DIGIT + digit;
    }

    private static Set<String> valuesOf(Call call, Key key, Map<String, Field> fields) {
        Set<String> values = new TreeSet<>();
        for (Field field : fields.values()) {
            values.addAll(Call.texts(field.values()));
            values.addAll(digitsOf(call, key, field.count()));
        }
        return values;
    }

    private static Set<String> digitsOf(Call call, Key key, long sum) {
        if (sum < 0 || (sum & 0xaaaa_aaaa_aaaa_aaaaL) != 0) {
            call.stage()
                    .violation(
                            "miscounted",
                            key + " at " + call + " has counted an increment more than once: " + Long.toString(sum, 4));
        }
        return IntStream.range(0, DIGITS)
                .filter(digit -> (sum >> 2 * digit & 3) != 0)
                .mapToObj(Reads::digit)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
