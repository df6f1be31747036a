package io.annulus.itests.general;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.KeyResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clients that read, put and delete several keys in one call. Each key's outcome is judged like that of a single call. */
final class BatchClients implements Workload {

    private static final int KEYS = 8;

    private final Stage stage;
    private final Writes writes;
    private final Overwrites overwrites;
    private final Callers callers;

    BatchClients(Stage stage, Writes writes) {
        this.stage = stage;
        this.writes = writes;
        overwrites = new Overwrites(stage, Ingredient.BATCHES);
        callers = new Callers(stage);
    }

    @Override
    public void step() {
        Call.anywhere(stage, space -> space != Space.BOUNDED).ifPresent(call -> {
            List<Key> keys = Stream.generate(() -> new Key(call.space(), "bulk" + stage.random.nextInt(KEYS)))
                    .limit(1 + stage.random.nextInt(KEYS / 2))
                    .distinct()
                    .toList();
            switch (call.mayWrite() ? stage.random.nextInt(8) : -1) {
                case 0 -> put(call, keys, call.adding(call.anyWrite()));
                case 1, 2 -> put(call, keys, call.overwriting(call.anyWrite()));
                case 3 -> {
                    if (stage.oneIn(8)) {
                        callers.begin(call, new KeyByKeyTruncation(call, overwrites, keys)::run);
                    } else {
                        delete(call, keys);
                    }
                }
                default -> read(call, keys);
            }
        });
    }

    @Override
    public void finish() {
        callers.killAll();
    }

    private void read(Call call, List<Key> keys) {
        send(
                call,
                keys,
                keyspace -> keyspace.getAll(namesOf(keys), call.anyRead()),
                (index, outcome) -> outcome.result()
                        .ifPresent(result -> Reads.judge(call, "a batch", keys.get(index), Reads.seen(call, result))));
    }

    private void put(Call call, List<Key> keys, WriteOptions options) {
        boolean replaces = call.overwrites(options, true) || !call.space().isCausal();
        List<Overwrites.Pending> puts = keys.stream()
                .map(key -> replaces
                        ? overwrites.begin(call, key, writes.newValue())
                        : overwrites.begin(call, key, writes.newValue(), any -> false))
                .toList();
        List<Map.Entry<byte[], byte[]>> entries = puts.stream()
                .map(put -> Map.entry(put.write.key.bytes(), put.value()))
                .toList();
        send(
                call,
                keys,
                keyspace -> keyspace.putAll(entries, options),
                (index, outcome) -> end(puts.get(index), outcome));
    }

    private void delete(Call call, List<Key> keys) {
        List<Overwrites.Pending> deletes = keys.stream()
                .map(key -> overwrites.begin(call, key, Optional.empty()))
                .toList();
        send(
                call,
                keys,
                keyspace -> keyspace.deleteAll(
                        namesOf(keys), stage.oneIn(2) ? call.anyWrite() : call.overwriting(call.anyWrite())),
                (index, outcome) -> end(deletes.get(index), outcome));
    }

    private <T> void send(
            Call call,
            List<Key> keys,
            Function<Keyspace, CompletionStage<List<KeyResult<T>>>> request,
            BiConsumer<Integer, KeyResult<T>> each) {
        call.send(
                request,
                outcomes -> {
                    List<Key> answered = outcomes.stream()
                            .map(outcome -> Key.of(call.space(), outcome.key()))
                            .toList();
                    if (answered.equals(keys)) {
                        IntStream.range(0, keys.size()).forEach(index -> each.accept(index, outcomes.get(index)));
                    } else {
                        stage.violation(
                                "batch", "a batch of " + keys + " at " + call + " has outcomes for " + answered);
                    }
                },
                failure -> stage.violation("batch", "a batch at " + call + " failed as a whole: " + failure));
    }

    private static void end(Overwrites.Pending write, KeyResult<WriteResult> outcome) {
        outcome.result().ifPresent(write::succeed);
        outcome.failure().ifPresent(write::fail);
    }

    private static List<byte[]> namesOf(List<Key> keys) {
        return keys.stream().map(Key::bytes).toList();
    }
}
