package io.annulus.benchmarks.interfaces;

import static io.annulus.benchmarks.interfaces.Checks.require;
import static io.annulus.internal.task.Blocking.await;

import io.annulus.api.map.Codecs;
import io.annulus.api.map.Maps;
import io.annulus.api.map.SharedMap;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rows of {@link TypedMap} and of the {@link Maps} service. */
final class MapRows {

    private MapRows() {}

    static List<Row> ofTypedMap(PlainCalls causal) {
        TypedMap<String, String> map =
                TypedMap.named(causal.keyspace(), "typed", Codecs.STRING, Codecs.STRING, Siblings.error());
        Consumer<Caller> fill = caller -> map.putAll(caller.batch());
        return List.of(
                Call.ofEntry(
                                "TypedMap get",
                                fill,
                                entry -> entry.expect(map.get(entry.key()).orElse(null)))
                        .against(causal.get()),
                Call.ofEntry("TypedMap put", fill, entry -> map.put(entry.key(), entry.value()))
                        .against(causal.put()));
    }

    static List<Row> ofService(Maps maps, PlainCalls causal, PlainCalls linearizable) {
        return Stream.of(
                        of(
                                "Maps available",
                                maps.available("available", String.class, String.class),
                                Entry::value,
                                causal),
                        of(
                                "Maps consistent",
                                maps.consistent("consistent", String.class, String.class),
                                Entry::value,
                                linearizable),
                        of(
                                "Maps consistent record",
                                maps.consistent("records", String.class, Document.class),
                                Document::of,
                                linearizable))
                .flatMap(List::stream)
                .toList();
    }

    /** A map's put returns the previous value, so it does the work of an update. Only putAsync does not read. */
    private static <V> List<Row> of(
            String name, SharedMap<String, V> map, Function<Entry, V> valueOf, PlainCalls plain) {
        Consumer<Entry> get = entry -> require(valueOf.apply(entry).equals(map.get(entry.key())), entry.key());
        Consumer<Entry> put = entry -> {
            V value = valueOf.apply(entry);
            require(value.equals(map.put(entry.key(), value)), entry.key());
        };
        Consumer<Entry> putAsync = entry -> await(map.putAsync(entry.key(), valueOf.apply(entry)));
        Consumer<Caller> fill = Call.forEachEntry(putAsync);
        return List.of(
                Call.ofEntry(name + " get", fill, get).against(plain.get()),
                Call.ofEntry(name + " put", fill, put).against(plain.update()),
                Call.ofEntry(name + " putAsync", fill, putAsync).against(plain.put()));
    }
}
