package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs a step for each key of a command, a few at a time. */
final class EachKey {
    static final int AT_ONCE = 8;

    private EachKey() {}

    /** After a failure it starts no further group. It always ends after all started steps, so that none overlaps a later command. */
    static <T> CompletionStage<List<T>> run(List<byte[]> keys, Function<byte[], CompletableFuture<T>> step) {
        List<T> results = new ArrayList<>();
        CompletionStage<Void> done = completedFuture(null);
        for (int from = 0; from < keys.size(); from += AT_ONCE) {
            List<byte[]> group = keys.subList(from, Math.min(keys.size(), from + AT_ONCE));
            done = done.thenCompose(before -> {
                List<CompletableFuture<T>> steps = group.stream().map(step).toList();
                return CompletableFuture.allOf(steps.toArray(new CompletableFuture<?>[0]))
                        .thenRun(() -> steps.forEach(each -> results.add(each.join())));
            });
        }
        return done.thenApply(all -> results);
    }

    static CompletionStage<Reply> count(List<byte[]> keys, Function<byte[], CompletableFuture<Boolean>> step) {
        return run(keys, step).thenApply(results -> Reply.of(Collections.frequency(results, true)));
    }
}
