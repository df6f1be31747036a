package io.annulus.maps;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.Context;
import io.annulus.api.CorruptRangeException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.Outcome;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.internal.PriorRead;
import io.annulus.maps.Update.End;
import io.annulus.spi.map.MapHost.Served;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The calls of an available map. Each asks for the keyspace's R and W, and for one replica if those cannot be reached. Any thread. */
final class AvailableBytes extends ByteMap {
    private static final WriteOptions OR_ONE = WriteOptions.defaults().orElse(WriteOptions.acks(1));

    /** @param context for the write that replaces the value */
    private record Previous(Optional<byte[]> value, Context context) {}

    AvailableBytes(MapKeyspace keyspace, WriteOrder order, Siblings<byte[]> siblings) {
        super(keyspace, order, siblings);
    }

    @Override
    CompletionStage<Optional<byte[]>> get(byte[] key) {
        return keyspace.call((served, retries) -> read(served, key));
    }

    private CompletionStage<Optional<byte[]>> read(Served served, byte[] key) {
        return reading(level -> typed(served).with(level).async().get(key)).thenApply(Outcome::value);
    }

    /** The fallback of {@link ReadOptions} would also read one replica of a range in doubt, and report a lost key as absent. */
    private static <T> CompletionStage<T> reading(Function<ReadOptions, CompletionStage<T>> call) {
        return call.apply(ReadOptions.defaults())
                .exceptionallyCompose(failure -> Retries.causeOf(failure) instanceof UnavailableException
                        ? call.apply(ReadOptions.one())
                        : failedFuture(failure));
    }

    @Override
    CompletionStage<Void> write(byte[] key, Optional<byte[]> value, long ttlMillis) {
        return keyspace.call((served, retries) -> write(served, key, value, retries, options(retries, ttlMillis)));
    }

    /** A write that may have been applied is repeated under its id, if it has one, so that it replaces nothing newer. */
    private CompletionStage<Void> write(
            Served served, byte[] key, Optional<byte[]> value, Retries retries, WriteOptions options) {
        return write(served, key, value, options)
                .exceptionallyCompose(failure -> Retries.causeOf(failure) instanceof OutcomeUnknownException unknown
                        ? repeat(
                                key,
                                value,
                                retries,
                                unknown.writeId().map(options::withWriteId).orElse(options),
                                unknown)
                        : failedFuture(failure));
    }

    /** From here on, no failure may say that the write was not applied. */
    private CompletionStage<Void> repeat(
            byte[] key,
            Optional<byte[]> value,
            Retries retries,
            WriteOptions options,
            OutcomeUnknownException unknown) {
        return retries.later(unknown, () -> retries.run(() -> write(keyspace.served(), key, value, retries, options)))
                .exceptionallyCompose(failure -> failedFuture(unknown));
    }

    /** The write goes ahead even if no owner of the key can be read. */
    @Override
    CompletionStage<Optional<byte[]>> exchange(byte[] key, Optional<byte[]> value, long ttlMillis) {
        return keyspace.call((served, retries) -> previous(served, key)
                .exceptionallyCompose(failure -> isUnreadable(Retries.causeOf(failure))
                        ? completedFuture(new Previous(Optional.empty(), Context.CURRENT))
                        : failedFuture(failure))
                .thenCompose(previous -> write(
                                served,
                                key,
                                value,
                                retries,
                                options(retries, ttlMillis).withContext(previous.context()))
                        .thenApply(none -> previous.value())));
    }

    /** Siblings are rare, so the typed map reads them again to resolve them. */
    private CompletionStage<Previous> previous(Served served, byte[] key) {
        return reading(level -> served.keyspace().get(key, level))
                .thenCompose(result -> result instanceof ReadResult.Found found
                                && found.siblings().size() > 1
                        ? read(served, key).thenApply(value -> new Previous(value, Context.CURRENT))
                        : completedFuture(new Previous(result.value(), PriorRead.contextAfter(result))));
    }

    private static boolean isUnreadable(Throwable cause) {
        return cause instanceof UnavailableException
                || cause instanceof GuaranteeNotMetException
                || cause instanceof CorruptRangeException;
    }

    @Override
    <T> CompletionStage<End<T>> update(
            byte[] key, long ttlMillis, Function<Optional<byte[]>, Update.Step<T>> function) {
        return keyspace.call((served, retries) -> {
            Update<T> update = new Update<>(function);
            TypedMap<byte[], byte[]> map = typed(served).with(OR_ONE.withTtlMillis(ttlMillis));
            return reading(level -> update.run(map.with(level).async(), key))
                    .exceptionallyCompose(failure -> Retries.causeOf(failure) instanceof OutcomeUnknownException unknown
                                    && unknown.writeId().isPresent()
                            ? fateOf(key, unknown, retries).thenApply(fate -> endOf(update, fate, unknown))
                            : failedFuture(failure));
        });
    }

    /** An update cannot be repeated under its id, but its id tells whether it was applied. */
    private CompletionStage<WriteFate> fateOf(byte[] key, OutcomeUnknownException unknown, Retries retries) {
        return retries.run(() -> keyspace.served()
                        .keyspace()
                        .outcome(key, unknown.writeId().orElseThrow()))
                .exceptionallyCompose(failure -> failedFuture(unknown))
                .thenCompose(fate -> fate == WriteFate.UNKNOWN
                        ? retries.later(unknown, () -> fateOf(key, unknown, retries))
                        : completedFuture(fate));
    }

    private static <T> End<T> endOf(Update<T> update, WriteFate fate, OutcomeUnknownException unknown) {
        if (fate == WriteFate.NOT_APPLIED) {
            throw new UnavailableException("The update timed out, and was not applied. Retry.", unknown.receipt());
        }
        return update.applied();
    }

    /** It overwrites in an adopted keyspace with a merge function too. */
    @Override
    WriteOptions options(Retries retries, long ttlMillis) {
        return OR_ONE.withContext(Context.CURRENT).withTtlMillis(ttlMillis);
    }

    @Override
    boolean repeatsUnknown() {
        return true;
    }
}
