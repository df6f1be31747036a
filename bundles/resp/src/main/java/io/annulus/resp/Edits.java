package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.annulus.api.Expected;
import io.annulus.api.Expiry;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.TimedRead;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.StoredValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Changes that depend on a key's expiry, which {@link Keyspace#update} does not show. A round reads the value with its version
 * and expiry, and writes only if the version is unchanged. The edits that wait for a key share the next round. Only a refused
 * condition repeats a round, so no edit is applied twice. Any thread.
 */
final class Edits {
    /** @param next with the current expiry or none; empty to leave the key as it is */
    record Edited(Optional<StoredValue> next, Reply reply) {}

    /** May be called several times, and may throw to refuse. */
    interface Edit {
        Edited apply(Optional<StoredValue> current);
    }

    private record Waiting(Call call, Edit edit, CompletableFuture<Reply> reply) {}

    private final Store store;

    /** For each key with a running round, the edits of the next one. The budget limits their number. */
    private final Map<String, List<Waiting>> waiting = new HashMap<>();

    Edits(Store store) {
        this.store = store;
    }

    CompletionStage<Reply> submit(Call call, Edit edit) {
        Waiting own = new Waiting(call, edit, new CompletableFuture<>());
        synchronized (waiting) {
            List<Waiting> next = waiting.putIfAbsent(Words.text(call.key()), new ArrayList<>());
            if (next != null) {
                next.add(own);
                return own.reply();
            }
        }
        new Round(call.key(), List.of(own)).start();
        return own.reply();
    }

    private void startNext(byte[] key) {
        List<Waiting> next;
        synchronized (waiting) {
            next = waiting.remove(Words.text(key));
            if (next.isEmpty()) {
                return;
            }
            waiting.put(Words.text(key), new ArrayList<>());
        }
        new Round(key, next).start();
    }

    private final class Round {
        private final byte[] key;
        private final List<Waiting> edits;
        private final List<Runnable> answers = new ArrayList<>();
        private final long deadlineNanos = store.deadlineNanos();

        Round(byte[] key, List<Waiting> edits) {
            this.key = key;
            this.edits = edits;
        }

        void start() {
            read().whenComplete((receipt, failure) -> {
                if (failure == null) {
                    edits.forEach(each -> each.call().note(receipt));
                    answers.forEach(Runnable::run);
                } else {
                    edits.forEach(each -> each.reply().completeExceptionally(failure));
                }
                startNext(key);
            });
        }

        private CompletionStage<Receipt> read() {

            if (System.nanoTime() - deadlineNanos > 0) {
                throw new Refusal("NOTAPPLIED Other nodes kept changing the key for "
                        + store.settings().timeoutMillis() + " ms. Retry.");
            }
            return store.call(keys -> keys.getTimed(key, ReadOptions.defaults()))
                    .thenCompose(this::write);
        }

        private CompletionStage<Receipt> write(TimedRead seen) {
            long expiryMillis = seen.expiry().map(Instant::toEpochMilli).orElse(0L);
            Optional<StoredValue> next =
                    apply(seen.result().value().map(value -> new StoredValue(value, expiryMillis)));
            if (next.isEmpty()) {
                return completedFuture(seen.result().receipt());
            }
            boolean keepsExpiry = next.get().expiryMillis() == expiryMillis;
            return store.call(keys -> (keepsExpiry ? keys.withExpiry(Expiry.keep()) : keys)
                            .compareAndSet(
                                    key,
                                    Expected.unchanged(seen.result()),
                                    next.map(StoredValue::bytes),
                                    WriteOptions.defaults()))
                    .thenCompose(result -> result.applied() ? completedFuture(result.receipt()) : read());
        }

        /** Prepares the answers, and returns what to write. */
        private Optional<StoredValue> apply(Optional<StoredValue> current) {
            answers.clear();
            Optional<StoredValue> next = Optional.empty();
            for (Waiting each : edits) {
                try {
                    Edited edited = each.edit().apply(next.or(() -> current));
                    next = edited.next().isPresent() ? edited.next() : next;
                    answers.add(() -> each.reply().complete(edited.reply()));
                } catch (Refusal | Call.NoRoom e) {
                    answers.add(() -> each.reply().completeExceptionally(e));
                }
            }
            return next;
        }
    }
}
