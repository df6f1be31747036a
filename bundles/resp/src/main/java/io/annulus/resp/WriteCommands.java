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
        Lifetime lifetime = options.lifetime();
        if (lifetime.equals(Lifetime.KEPT)) {
            call.database().atomic(call);
        }
        if (options.returnsOld()) {
            return exchange(call, options::allows, value, lifetime);
        }
        Function<Boolean, Reply> reply = isApplied -> isApplied ? Reply.OK : Reply.NULL;
        return switch (options.condition()) {
            case ALWAYS -> put(call, call.word(2), lifetime);
            case NX -> swap(call, Expected.absent(), value, lifetime).thenApply(reply);
            case IFEQ ->
                swap(call, Expected.value(options.operand()), value, lifetime).thenApply(reply);
            case XX ->
                update(call, call.key(), options::allows, old -> value, lifetime)
                        .thenApply(reply);
        };
    }

    static CompletionStage<Reply> setExpiring(Call call, int unitMillis) {
        return put(call, call.word(3), Lifetime.ofTtl(SetOptions.positiveMillis(call, call.word(2), unitMillis)));
    }

    static CompletionStage<Reply> setIfAbsent(Call call) {
        return swap(call, Expected.absent(), Optional.of(call.word(2)), Lifetime.DEFAULT)
                .thenApply(Reply::of);
    }

    static CompletionStage<Reply> getAndSet(Call call) {
        return exchange(call, old -> true, Optional.of(call.word(2)), Lifetime.DEFAULT);
    }

    static CompletionStage<Reply> getAndDelete(Call call) {
        return exchange(call, Optional::isPresent, Optional.empty(), Lifetime.DEFAULT);
    }

    static CompletionStage<Reply> deleteIfEqual(Call call) {
        return swap(call, Expected.value(call.word(2)), Optional.empty(), Lifetime.DEFAULT)
                .thenApply(Reply::of);
    }

    static CompletionStage<Reply> expire(Call call, int unitMillis) {
        long millis = Math.max(0, SetOptions.millis(call, timeOf(call), unitMillis));
        return update(
                        call,
                        call.key(),
                        Optional::isPresent,
                        old -> old.filter(value -> millis > 0),
                        Lifetime.ofTtl(millis))
                .thenApply(Reply::of);
    }

    /** The store deletes the key if the time has passed. */
    static CompletionStage<Reply> expireAt(Call call, int unitMillis) {
        Lifetime lifetime = SetOptions.until(call, Math.max(1, Words.integer(timeOf(call))), unitMillis);
        return update(call, call.key(), Optional::isPresent, old -> old, lifetime)
                .thenApply(Reply::of);
    }

    private static byte[] timeOf(Call call) {
        if (call.words.size() > 3) {
            throw Refusal.unsupported(
                    call.command.name() + " " + Words.keyword(call.word(3)), "it takes only a key and a time");
        }
        return call.word(2);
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
            return update(call, key, Optional::isPresent, old -> Optional.empty(), Lifetime.DEFAULT);
        }
        WriteOptions options = call.client.write.withContext(Context.CURRENT);
        return ReadCommands.exists(call, key)
                .thenCompose(existed -> write(call, keys -> keys.delete(key, options), existed));
    }

    private static CompletionStage<Reply> put(Call call, byte[] value, Lifetime lifetime) {
        WriteOptions options = lifetime.options(call).withContext(Context.CURRENT);
        return write(call, keys -> lifetime.view(keys).put(call.key(), value, options), Reply.OK);
    }

    private static CompletionStage<Boolean> swap(
            Call call, Expected expected, Optional<byte[]> value, Lifetime lifetime) {
        WriteOptions options = lifetime.options(call);
        return call.database()
                .atomic(call)
                .store()
                .call(keys -> lifetime.view(keys).compareAndSet(call.key(), expected, value, options))
                .thenApply(result -> {
                    call.note(result.receipt());
                    return result.applied();
                });
    }

    /** Replies with the old value, which is the input of the last call of the update's function. */
    private static CompletionStage<Reply> exchange(
            Call call, Predicate<Optional<byte[]>> condition, Optional<byte[]> value, Lifetime lifetime) {
        AtomicReference<Reply> reply = new AtomicReference<>();
        Predicate<Optional<byte[]>> remembering = old -> {
            reply.set(Reply.orNull(old.map(call::keepOnly)));
            return condition.test(old);
        };
        return update(call, call.key(), remembering, old -> value, lifetime).thenApply(isApplied -> reply.get());
    }

    private static CompletableFuture<Boolean> update(
            Call call,
            byte[] key,
            Predicate<Optional<byte[]>> condition,
            UnaryOperator<Optional<byte[]>> change,
            Lifetime lifetime) {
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
                        keys -> lifetime.view(keys).update(key, merge, call.client.read, lifetime.options(call)),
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
