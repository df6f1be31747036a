package io.annulus.itests.general;

import io.annulus.api.Context;
import io.annulus.api.map.AsyncMap;
import io.annulus.api.map.Codec;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Clients of a typed map that do not block. In a causal keyspace it merges siblings, so that the ledger sees them all. */
final class MapClients implements Workload {

    private static final int KEYS = 4;
    private static final Duration WATCH = Duration.ofSeconds(1);
    private static final Codec<String> TEXT =
            Codec.of(text -> text.getBytes(StandardCharsets.UTF_8), bytes -> new String(bytes, StandardCharsets.UTF_8));

    private final Stage stage;
    private final Writes writes;
    private final Overwrites overwrites;

    MapClients(Stage stage, Writes writes) {
        this.stage = stage;
        this.writes = writes;
        overwrites = new Overwrites(stage, Ingredient.TYPED_MAP);
    }

    @Override
    public void step() {
        Call.anywhere(stage, space -> space != Space.BOUNDED).ifPresent(call -> {
            Key key = new Key(call.space(), "entry" + stage.random.nextInt(KEYS));
            TypedMap<String, String> map = TypedMap.of(
                            call.keyspace(),
                            Codecs.STRING,
                            TEXT,
                            call.space().isCausal() ? Siblings.merge(Union::of) : Siblings.newest())
                    .with(call.anyRead())
                    .with(call.anyWrite());
            switch (call.mayWrite() ? stage.random.nextInt(12) : -1) {
                case 0, 1, 2 -> write(call, map.async(), key, writes.newValue());
                case 3 -> write(call, map.async(), key, Optional.empty());
                case 4, 5 -> compute(call, map.async(), key);
                case 6 -> watch(call, map, key);
                default ->
                    call.send(
                            any -> map.async().get(key.name()),
                            read -> Reads.judge(
                                    call,
                                    "a map's read",
                                    key,
                                    new Reads.Seen(partsOf(read.value()), Context.NONE, read.receipt())));
            }
        });
    }

    private void write(Call call, AsyncMap<String, String> map, Key key, Optional<String> value) {
        Overwrites.Pending write = overwrites.begin(call, key, value);
        call.send(
                any -> value.map(text -> map.put(key.name(), text)).orElseGet(() -> map.remove(key.name())),
                write::acknowledge,
                write::fail);
    }

    /** Under last-write-wins it loses updates by design, and {@link MapRegister} has the linearizable form. */
    private void compute(Call call, AsyncMap<String, String> map, Key key) {
        if (!call.space().isCausal()) {
            return;
        }
        List<Overwrites.Pending> begun = new ArrayList<>();
        call.send(
                any -> map.compute(key.name(), old -> {
                    begun.add(overwrites.begin(call, key, writes.newValue(), partsOf(old)::contains));
                    return begun.get(begun.size() - 1).write.value;
                }),
                outcome -> begun.forEach(write -> write.acknowledge(outcome.receipt())),
                failure -> begun.forEach(write -> write.fail(failure)));
    }

    private void watch(Call call, TypedMap<String, String> map, Key key) {
        BooleanSupplier lives = call.node().node().loop()::isRunning;
        call.send(
                any -> CompletableFuture.completedStage(map.watch(
                        key.name(),
                        now -> stage.ledger.judge(call, "a map's watch", key, partsOf(now), fact -> false))),
                subscription -> stage.world.after(WATCH, () -> {
                    if (lives.getAsBoolean()) {
                        subscription.close();
                    }
                }));
    }

    private static Set<String> partsOf(Optional<String> value) {
        return value.stream().flatMap(Union::parts).collect(Collectors.toCollection(TreeSet::new));
    }
}
