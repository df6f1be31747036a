package io.annulus.itests.general;

import io.annulus.api.Receipt;
import io.annulus.api.map.AsyncMap;
import io.annulus.api.map.Codec;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Clients of a typed map that do not block. In a causal keyspace it merges siblings, so that the ledger sees all current ones. */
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
                            read -> judge(call, key, partsOf(read.value()), read.receipt()));
            }
        });
    }

    private void judge(Call call, Key key, Set<String> current, Receipt receipt) {
        stage.note(call + " read the entry " + key + " = " + current + ": " + receipt.summary());
        stage.ledger.judgeCurrent(
                call, "a map's read", key, current, fact -> fact.overlaps() && Call.overlaps(receipt));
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
        Tries tries = new Tries(call, key);
        call.send(
                any -> map.compute(key.name(), old -> tries.begin(writes.newValue(), partsOf(old)).value),
                outcome -> {
                    stage.met.add(Ingredient.TYPED_MAP);
                    stage.ledger.acknowledge(call, tries.last(), outcome.receipt());
                },
                tries::fail);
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
