package io.annulus.maps;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Starts a write after the asynchronous writes of its key that were called before it, because their retries could otherwise undo it. Any thread. */
final class WriteOrder {
    private record Key(String map, ByteBuffer bytes) {}

    /** The end of the last asynchronous write of each key that has one running. It never fails. */
    private final Map<Key, CompletionStage<?>> last = new ConcurrentHashMap<>();

    /** For a write that its caller waits for. */
    <T> CompletionStage<T> afterEarlier(String map, byte[] key, Supplier<CompletionStage<T>> write) {
        CompletionStage<?> earlier = last.isEmpty() ? null : last.get(new Key(map, ByteBuffer.wrap(key)));
        return earlier == null ? write.get() : earlier.thenCompose(any -> write.get());
    }

    /** The ends of a map's asynchronous writes that are running. */
    List<CompletionStage<?>> running(String map) {
        return last.entrySet().stream()
                .filter(entry -> entry.getKey().map().equals(map))
                .<CompletionStage<?>>map(Map.Entry::getValue)
                .toList();
    }

    /** For a write that later ones must wait for. Calls that race in two threads have no order. */
    <T> CompletionStage<T> enqueue(String map, byte[] bytes, Supplier<CompletionStage<T>> write) {
        Key key = new Key(map, ByteBuffer.wrap(bytes));
        CompletionStage<?> earlier = last.get(key);
        CompletionStage<T> stage = earlier == null ? write.get() : earlier.thenCompose(any -> write.get());
        CompletionStage<?> ended = stage.handle((result, failure) -> key);
        last.merge(key, ended, (known, own) -> known == earlier ? own : known.thenCombine(own, (one, other) -> key));
        CompletionStage<?> tail = last.get(key);
        if (tail != null) {
            tail.thenRun(() -> last.remove(key, tail));
        }
        // A copy, so that cancelling it does not release the next write early.
        return stage.thenApply(result -> result);
    }
}
