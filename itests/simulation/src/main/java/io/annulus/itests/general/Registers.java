package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.Merge;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.ring.Token;
import io.annulus.spi.consensus.TimedMerge;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Clients of linearizable keys with conditional writes and updates, whose histories must be linearizable. A key is given up when a restore,
 * a truncation, an import, a greatest TTL or an accepted loss may have changed it without a call.
 */
final class Registers implements Workload {

    private static final String PREFIX = "register-";
    private static final int KEYS = 2;
    private static final int QUEUED_UPDATES = 3;
    private static final int SLICE_BITS = 8;
    private static final int LARGE_BYTES = 2_048;

    /** Bounds the search for an order. */
    private static final int MOST_CALLS = 150;

    private final Stage stage;
    private final Map<String, Register> registers = new TreeMap<>();
    private final Map<String, Register> inUse = new TreeMap<>();
    private long lastValue;

    private static final class Register {
        final ConditionalHistory history;
        final byte[] key;
        final long since;
        long value;
        long version;
        int calls;

        Register(String name, long since, ConditionalHistory history) {
            this.history = history;
            this.since = since;
            key = name.getBytes(StandardCharsets.UTF_8);
        }
    }

    Registers(Stage stage) {
        this.stage = stage;
    }

    @Override
    public void step() {
        Call.at(stage, stage.anyOf(stage.regions), Space.DECIDED)
                .filter(call -> call.mayWrite() && call.isCurrent())
                .ifPresent(call -> {
                    Register register = register(call, stage.random.nextInt(KEYS));
                    if (register.calls++ >= MOST_CALLS) {
                        return;
                    }
                    if (stage.oneIn(3)) {
                        read(call, register);
                    } else if (stage.oneIn(6)) {
                        contend(call, register);
                    } else {
                        write(call, register);
                    }
                });
    }

    /** Counts an iteration or an export that begins now as a read of every register. The result takes all that it has found, and the keys that it vouches for. */
    BiConsumer<Map<Key, List<byte[]>>, Predicate<Key>> beginScan(Call call) {
        if (call.space() != Space.DECIDED || !call.mayWrite() || !call.isCurrent()) {
            return (found, vouched) -> {};
        }
        List<Register> read = IntStream.range(0, KEYS)
                .mapToObj(number -> register(call, number))
                .toList();
        List<ConditionalHistory.Call> calls = read.stream()
                .map(register -> register.history.begin(ConditionalHistory.ANY, ++lastValue))
                .toList();
        return (found, vouched) -> IntStream.range(0, KEYS)
                .filter(i -> vouched.test(Key.of(Space.DECIDED, read.get(i).key)))
                .forEach(i -> read.get(i)
                        .history
                        .sawValue(
                                calls.get(i),
                                valueOf(found.getOrDefault(Key.of(Space.DECIDED, read.get(i).key), List.of()).stream()
                                        .findFirst())));
    }

    @Override
    public void finish() {
        registers.forEach((name, register) ->
                register.history.violations().forEach(text -> stage.violation("linearizable", name + ": " + text)));
    }

    private Register register(Call call, int number) {
        return inUse.compute(
                PREFIX + call.region() + "-" + call.generation() + "-" + number,
                (place, last) -> last != null && isIntact(call.region(), last) && !last.history.hasEnded()
                        ? last
                        : open(place + "-" + call.era()));
    }

    private Register open(String name) {
        Register known = registers.get(name);
        if (known != null && known.history.hasEnded()) {
            return open(name + "-" + registers.size());
        }
        return registers.computeIfAbsent(
                name, any -> new Register(name, stage.tick(), new ConditionalHistory(stage.expiries.firstExpiry())));
    }

    /** Consensus must not forget before the operator has accepted a loss. */
    private boolean isIntact(Region region, Register register) {
        return stage.checks.isOwed(stage.upsets
                .since(register.since, region, Key.of(Space.DECIDED, register.key))
                .filter(cause -> cause != Excuse.LOST_NODE && cause != Excuse.LOST_MAJORITY)
                .findFirst());
    }

    private void read(Call call, Register register) {
        ConditionalHistory.Call entry = register.history.begin(ConditionalHistory.ANY, ++lastValue);
        call.send(keyspace -> keyspace.get(register.key, call.anyRead()), found -> {
            if (call.isCurrent()) {
                register.value = valueOf(found.value());
                register.version = Expected.versionOf(found);
                register.history.saw(entry, register.value, register.version);
            }
        });
    }

    /** Iterates over the slice with the key, some times in a row and on any node, while its owners may differ. */
    private void iterate(Call write, Register register, int times) {
        Call.at(stage, write.region(), Space.DECIDED)
                .filter(call -> times > 0 && stage.plan.has(Ingredient.ITERATION) && call.mayWrite())
                .filter(call -> call.era() == write.era() && call.generation() == write.generation())
                .ifPresent(call -> {
                    ConditionalHistory.Call entry = register.history.begin(ConditionalHistory.ANY, ++lastValue);
                    Cursor slice = Cursor.slice(Token.of(register.key).arc(SLICE_BITS), 1 << SLICE_BITS);
                    call.send(keyspace -> keyspace.iterate(slice, call.anyRead()), page -> {
                        if (call.isCurrent() && page.next().isEmpty()) {
                            register.history.sawValue(
                                    entry,
                                    valueOf(page.items().stream()
                                            .filter(item -> Arrays.equals(item.key(), register.key))
                                            .findFirst()
                                            .flatMap(item -> item.result().value())));
                            iterate(write, register, times - 1);
                        }
                    });
                });
    }

    /** Updates queue on two nodes at once, so they share rounds and their nodes take turns. */
    private void contend(Call first, Register register) {
        Optional<Call> second = Call.at(stage, first.region(), Space.DECIDED)
                .filter(call -> call.isCurrent() && call.generation() == first.generation());
        boolean stalls = stage.plan.has(Ingredient.PROCESS_FAULTS) && stage.oneIn(8);
        for (int i = 0; i < QUEUED_UPDATES; i++) {
            Consumer<Call> inFunction = stalls && i == QUEUED_UPDATES - 1 ? Weather::outlastTurn : call -> {};
            update(
                    first,
                    register,
                    i == 0 ? Weather.mayInterrupt(first, first.anyWrite()) : first.anyWrite(),
                    inFunction);
            second.ifPresent(call -> update(call, register, call.anyWrite(), inFunction));
        }
    }

    private void update(Call call, Register register, WriteOptions options, Consumer<Call> inFunction) {
        long value = ++lastValue;
        // It expects its own value, which is impossible, until its function is called.
        ConditionalHistory.Call entry = register.history.begin(value, value);
        long earlierVersion = register.history.latestVersion();
        Merge merge = values -> {
            register.history.expects(entry, valueOf(values.stream().findAny()));
            inFunction.accept(call);
            return bytesOf(value);
        };
        TimedMerge timed = current -> CompletableFuture.completedStage(Optional.of(
                new TimedMerge.Next(merge.apply(current.value().stream().toList()), Expiry.keep())));
        call.send(
                keyspace -> keyspace.update(register.key, value % 2 == 0 ? merge : timed, call.anyRead(), options),
                result -> {
                    if (call.isCurrent()) {
                        register.value = value;
                        register.version = result.dot().sequence();
                        register.history.applied(entry, register.version, earlierVersion);
                    }
                },
                failure -> {
                    stage.note(call + " failed to update a register: " + failure);
                    if (failure.effect() == AnnulusException.Effect.NOT_APPLIED) {
                        register.history.notApplied(entry);
                    }
                });
    }

    private void write(Call call, Register register) {
        long value = stage.oneIn(5) ? ConditionalHistory.ABSENT : ++lastValue;
        boolean isConditional = !stage.oneIn(4);
        Expected expected = stage.oneIn(2)
                ? Expected.version(register.version)
                : bytesOf(register.value).map(Expected::value).orElse(Expected.absent());
        ConditionalHistory.Call entry =
                register.history.begin(isConditional ? register.value : ConditionalHistory.ANY, value);
        long earlierVersion = register.history.latestVersion();
        WriteOptions[] options = {Weather.mayInterrupt(call, call.anyWrite())};
        Function<Keyspace, CompletionStage<ConditionalResult>> attempt = keyspace -> isConditional
                ? keyspace.compareAndSet(register.key, expected, bytesOf(value), options[0])
                : bytesOf(value)
                        .map(bytes -> keyspace.put(register.key, bytes, options[0]))
                        .orElseGet(() -> keyspace.delete(register.key, options[0]))
                        .thenApply(result -> new ConditionalResult(
                                true, result.dot().sequence(), Optional.empty(), result.receipt()));
        BiConsumer<Call, ConditionalResult> ended = (last, result) -> {
            if (last.isCurrent() && last.era() == call.era() && last.generation() == call.generation()) {
                stage.met.add(Ingredient.LINEARIZABLE);
                register.value = result.applied() ? value : valueOf(result.current());
                register.version = register.value == ConditionalHistory.ABSENT ? 0 : result.version();
                if (result.applied()) {
                    register.history.applied(entry, result.version(), earlierVersion);
                } else {
                    register.history.saw(entry, register.value, result.version());
                }
            }
        };
        call.send(
                keyspace -> {
                    if (stage.plan.has(Ingredient.WRITE_IDS) && stage.oneIn(2)) {
                        options[0] = options[0].withWriteId(keyspace.newWriteId(register.key));
                    }
                    return attempt.apply(keyspace);
                },
                result -> ended.accept(call, result),
                failure -> {
                    stage.note(call + " failed to write a register: " + failure);
                    if (failure.effect() == AnnulusException.Effect.NOT_APPLIED) {
                        register.history.notApplied(entry);
                    } else if (options[0].writeId().isPresent()) {
                        Call.at(stage, call.region(), Space.DECIDED)
                                .ifPresent(again -> again.send(attempt, result -> ended.accept(again, result)));
                    } else {
                        iterate(call, register, 4);
                    }
                });
    }

    /** Some values are so large that only one owner sends them. */
    private static Optional<byte[]> bytesOf(long value) {
        return Optional.of(ByteBuffer.allocate(value % 3 == 0 ? LARGE_BYTES : Long.BYTES)
                        .putLong(value)
                        .array())
                .filter(any -> value != ConditionalHistory.ABSENT);
    }

    private static long valueOf(Optional<byte[]> bytes) {
        return bytes.map(value -> ByteBuffer.wrap(value).getLong()).orElse(ConditionalHistory.ABSENT);
    }
}
