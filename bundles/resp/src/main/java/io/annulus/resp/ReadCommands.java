package io.annulus.resp;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The commands that read named keys. */
final class ReadCommands {
    private ReadCommands() {}

    static CompletableFuture<Reply> get(Call call, byte[] key) {
        return read(call, key, result -> Reply.orNull(valueOf(call, result).map(call::keep)));
    }

    static CompletionStage<Reply> getAll(Call call) {
        return EachKey.run(call.command.keys(call.words), key -> get(call, key)).thenApply(Reply::array);
    }

    static CompletableFuture<Boolean> exists(Call call, byte[] key) {
        return read(call, key, ReadResult.Found.class::isInstance);
    }

    static CompletionStage<Reply> count(Call call) {
        return EachKey.count(call.command.keys(call.words), key -> exists(call, key));
    }

    static CompletionStage<Reply> type(Call call) {
        return exists(call, call.key()).thenApply(exists -> Reply.status(exists ? "string" : "none"));
    }

    static CompletionStage<Reply> length(Call call) {
        return read(
                call,
                call.key(),
                result -> Reply.of(
                        valueOf(call, result).map(value -> value.length).orElse(0)));
    }

    /** A key with siblings exists until the last of them expires. */
    static CompletionStage<Reply> ttl(Call call, int unitMillis) {
        ReadOptions options = atLeastMajority(call);
        return call.database()
                .store()
                .call(keys -> keys.getTimed(call.key(), options))
                .thenApply(timed -> {
                    call.note(timed.result().receipt());
                    return Reply.of(timed.remaining()
                            .map(left -> (left.toMillis() + unitMillis / 2) / unitMillis)
                            .orElse(timed.result() instanceof ReadResult.Found ? -1L : -2L));
                });
    }

    private static ReadOptions atLeastMajority(Call call) {
        KeyspaceSettings settings = call.database().store().settings();
        ReadOptions own = call.client.read;
        int replicas = own.level() == ReadOptions.Level.KEYSPACE ? settings.reads() : own.replicas();
        boolean asksMore = own.level() == ReadOptions.Level.ALL || replicas > settings.copies() / 2;
        return asksMore && !settings.linearizable() ? own : ReadOptions.quorum();
    }

    private static <T> CompletableFuture<T> read(Call call, byte[] key, Function<ReadResult, T> form) {
        return call.database()
                .store()
                .call(keys -> keys.get(key, call.client.read))
                .thenApply(result -> {
                    call.note(result.receipt());
                    return form.apply(result);
                });
    }

    private static Optional<byte[]> valueOf(Call call, ReadResult result) {
        if (!(result instanceof ReadResult.Found found) || found.siblings().size() == 1) {
            return result.value();
        }
        if (!call.client.server.config().readsNewest()) {
            throw new Refusal("SIBLINGS The key has " + found.siblings().size()
                    + " concurrent values. Replace them with SET, or set siblings = newest in annulus.resp.");
        }
        call.client.server.statistics().resolvedReads.incrementAndGet();
        return found.siblings().stream()
                .max(Comparator.comparingLong(Sibling::writtenMillis).thenComparing(Sibling::dot))
                .map(Sibling::value);
    }
}
