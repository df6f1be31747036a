package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.Merge;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The commands that replace or delete a value. Each is one write of the store for each key. */
final class WriteCommands {
    /** Makes an update a read. */
    private static final class Unmet extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unmet() {
            super(null, null, false, false);
        }
    }

    private WriteCommands() {}

    static CompletionStage<Reply> set(Call call) {
        SetOptions options = SetOptions.of(call);
        Optional<byte[]> value = Optional.of(call.word(2));
        long ttlMillis = options.ttlMillis();
        if (options.returnsOld()) {
            return exchange(call, options::allows, value, ttlMillis);
        }
        Function<Boolean, Reply> reply = isApplied -> isApplied ? Reply.OK : Reply.NULL;
        return switch (options.condition()) {
            case ALWAYS -> put(call, call.word(2), ttlMillis);
            case NX -> swap(call, Expected.absent(), value, ttlMillis).thenApply(reply);
            case IFEQ ->
                swap(call, Expected.value(options.operand()), value, ttlMillis).thenApply(reply);
            case XX ->
                update(call, call.key(), options::allows, old -> value, ttlMillis)
                        .thenApply(reply);
        };
    }

    static CompletionStage<Reply> setExpiring(Call call, int unitMillis) {
        return put(call, call.word(3), SetOptions.positiveMillis(call, call.word(2), unitMillis));
    }

    static CompletionStage<Reply> setIfAbsent(Call call) {
        return swap(call, Expected.absent(), Optional.of(call.word(2)), 0).thenApply(Reply::of);
    }

    static CompletionStage<Reply> getAndSet(Call call) {
        return exchange(call, old -> true, Optional.of(call.word(2)), 0);
    }

    static CompletionStage<Reply> getAndDelete(Call call) {
        return exchange(call, Optional::isPresent, Optional.empty(), 0);
    }

    static CompletionStage<Reply> deleteIfEqual(Call call) {
        return swap(call, Expected.value(call.word(2)), Optional.empty(), 0).thenApply(Reply::of);
    }

    static CompletionStage<Reply> expire(Call call, int unitMillis) {
        if (call.words.size() > 3) {
            throw Refusal.unsupported(
                    call.command.name() + " " + Words.keyword(call.word(3)), "it takes only a key and a time");
        }
        long millis = Math.max(0, SetOptions.millis(call, call.word(2), unitMillis));
        return update(call, call.key(), Optional::isPresent, old -> old.filter(value -> millis > 0), millis)
                .thenApply(Reply::of);
    }

    static CompletionStage<Reply> delete(Call call) {
        Set<byte[]> keys = new TreeSet<>(Arrays::compare);
        keys.addAll(call.command.keys(call.words));
        AtomicBoolean mayHaveEffect = new AtomicBoolean();
        Function<byte[], CompletableFuture<Boolean>> step =
                key -> delete(call, key).whenComplete((existed, failure) -> {
                    if (!isNotApplied(Refusal.causeOf(failure))) {
                        mayHaveEffect.set(true);
                    }
                });
        return EachKey.count(List.copyOf(keys), step)
                .exceptionallyCompose(failure -> failedFuture(
                        keys.size() > 1 && mayHaveEffect.get()
                                ? new Refusal("UNKNOWN Some of the keys may have been deleted. One failed: "
                                        + Refusal.causeOf(failure).getMessage())
                                : failure));
    }

    private static boolean isNotApplied(Throwable failure) {
        return failure instanceof Refusal
                || failure instanceof AnnulusException known && known.effect() == AnnulusException.Effect.NOT_APPLIED;
    }

    /** Without consensus, it also deletes a key that the read did not find, because that read may be stale. */
    private static CompletableFuture<Boolean> delete(Call call, byte[] key) {
        if (call.database().isLinearizable()) {
            return update(call, key, Optional::isPresent, old -> Optional.empty(), 0);
        }
        WriteOptions options = call.client.write.withContext(Context.CURRENT);
        return ReadCommands.exists(call, key)
                .thenCompose(existed -> write(call, keys -> keys.delete(key, options), existed));
    }

    private static CompletionStage<Reply> put(Call call, byte[] value, long ttlMillis) {
        WriteOptions options = call.client.write.withContext(Context.CURRENT).withTtlMillis(ttlMillis);
        return write(call, keys -> keys.put(call.key(), value, options), Reply.OK);
    }

    private static CompletionStage<Boolean> swap(Call call, Expected expected, Optional<byte[]> value, long ttlMillis) {
        WriteOptions options = call.client.write.withTtlMillis(ttlMillis);
        return call.database()
                .atomic(call)
                .store()
                .call(keys -> keys.compareAndSet(call.key(), expected, value, options))
                .thenApply(result -> {
                    call.note(result.receipt());
                    return result.applied();
                });
    }

    /** Replies with the old value, which is the input of the last call of the update's function. */
    private static CompletionStage<Reply> exchange(
            Call call, Predicate<Optional<byte[]>> condition, Optional<byte[]> value, long ttlMillis) {
        AtomicReference<Reply> reply = new AtomicReference<>();
        Predicate<Optional<byte[]>> remembering = old -> {
            reply.set(Reply.orNull(old.map(call::keepOnly)));
            return condition.test(old);
        };
        return update(call, call.key(), remembering, old -> value, ttlMillis).thenApply(isApplied -> reply.get());
    }

    private static CompletableFuture<Boolean> update(
            Call call,
            byte[] key,
            Predicate<Optional<byte[]>> condition,
            UnaryOperator<Optional<byte[]>> change,
            long ttlMillis) {
        call.database().atomic(call);
        Merge merge = values -> {
            Optional<byte[]> old = values.stream().findFirst();
            if (!condition.test(old)) {
                throw new Unmet();
            }
            return change.apply(old);
        };
        return write(
                        call,
                        keys -> keys.update(key, merge, call.client.read, call.client.write.withTtlMillis(ttlMillis)),
                        true)
                .exceptionallyCompose(failure ->
                        Refusal.causeOf(failure) instanceof Unmet ? completedFuture(false) : failedFuture(failure));
    }

    private static <T> CompletableFuture<T> write(
            Call call, Function<Keyspace, CompletionStage<WriteResult>> operation, T answer) {
        return call.database().store().call(operation).thenApply(result -> {
            call.note(result.receipt());
            return answer;
        });
    }
}
