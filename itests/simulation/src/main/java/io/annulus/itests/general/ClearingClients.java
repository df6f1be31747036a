package io.annulus.itests.general;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.type.Counter;
import io.annulus.api.type.Increment;
import io.annulus.api.type.MapView;
import io.annulus.api.type.Register;
import io.annulus.api.type.SetView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Clients on all nodes that fill and clear one CRDT: a counter, a set, a register or a map. */
final class ClearingClients implements Workload {

    private final Stage stage;
    private final Writes writes;
    private final Overwrites overwrites;
    private final String type;
    private final Key key;
    private int digits;

    ClearingClients(Stage stage, Writes writes) {
        this.stage = stage;
        this.writes = writes;
        overwrites = new Overwrites(stage, Ingredient.CRDTS);
        type = stage.anyOf(List.of(Key.COUNTER, Key.SET, Key.REGISTER, Key.MAP, Key.MAP));
        key = new Key(Space.CAUSAL, type + "-cleared");
    }

    @Override
    public void step() {
        Call.anywhere(stage, Space.CAUSAL::equals).ifPresent(call -> {
            if (stage.oneIn(2)) {
                Reads.read(call, "a read", key, call.anyRead(), seen -> {});
            } else if (stage.oneIn(6)) {
                clear(call);
            } else {
                fill(call);
            }
        });
    }

    private void clear(Call call) {
        overwrites.begin(call, key, Optional.empty()).send(any -> switch (type) {
            case Key.COUNTER -> counter(call).reset();
            case Key.SET -> set(call).clear();
            case Key.REGISTER -> register(call).clear();
            default -> map(call).clear();
        });
    }

    private void fill(Call call) {
        switch (type) {
            case Key.COUNTER -> count(call, counter(call)::increment);
            case Key.SET -> put(call, "", any -> false, set(call)::add);
            case Key.REGISTER -> put(call, "", any -> true, register(call)::set);
            default -> changeField(call);
        }
    }

    /** Each value begins with the name of its field. */
    private void changeField(Call call) {
        String field = stage.anyOf(List.of("left", "right", Reads.DIGIT));
        Predicate<String> isInField = value -> value.startsWith(field);
        MapView map = map(call);
        if (stage.oneIn(5)) {
            overwrites.begin(call, key, Optional.empty(), isInField).send(any -> map.remove(field));
        } else if (field.equals(Reads.DIGIT)) {
            count(
                    call,
                    delta -> stage.oneIn(2)
                            ? map.increment(field, delta)
                            : map.increment(field, new Increment(stage.random.nextLong(), 1, delta)));
        } else {
            put(call, field, isInField, value -> map.put(field, value));
        }
    }

    private void put(
            Call call,
            String prefix,
            Predicate<String> covers,
            Function<byte[], CompletionStage<WriteResult>> request) {
        Overwrites.Pending put = overwrites.begin(call, key, writes.newValue().map(prefix::concat), covers);
        put.send(any -> request.apply(put.value()));
    }

    private void count(Call call, LongFunction<CompletionStage<WriteResult>> request) {
        if (digits < Reads.DIGITS) {
            int digit = digits++;
            overwrites
                    .begin(call, key, Optional.of(Reads.digit(digit)), any -> false)
                    .send(any -> request.apply(1L << 2 * digit));
        }
    }

    private Counter counter(Call call) {
        return call.keyspace().counter(key.bytes()).with(ReadOptions.quorum(), call.anyWrite());
    }

    private SetView set(Call call) {
        return call.keyspace().set(key.bytes()).with(ReadOptions.quorum(), call.anyWrite());
    }

    private Register register(Call call) {
        return call.keyspace().register(key.bytes()).with(ReadOptions.quorum(), call.anyWrite());
    }

    private MapView map(Call call) {
        return call.keyspace().map(key.bytes()).with(ReadOptions.quorum(), call.anyWrite());
    }
}
