package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.Guarantee;
import io.annulus.api.Keyspace;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.WrongTypeException;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One operation of a client: where and when it began. */
record Call(
        Stage stage,
        Region region,
        SimulatedAnnulus node,
        Space space,
        Keyspace keyspace,
        long start,
        long generation,
        int era) {

    static final int TIMEOUT_MILLIS = 800;

    /** At a node that serves the keyspace, if there is one. */
    static Optional<Call> at(Stage stage, Region region, Space space) {
        return stage.oneOf(region.serving()).flatMap(node -> at(stage, region, node, space));
    }

    static Optional<Call> at(Stage stage, Region region, SimulatedAnnulus node, Space space) {
        return node.keyspace(space.keyspace)
                .filter(any -> node.serves())
                .map(keyspace -> new Call(
                        stage,
                        region,
                        node,
                        space,
                        keyspace,
                        stage.tick(),
                        Region.generation(node, space),
                        region.era));
    }

    /** In any region, and in one of the seed's keyspaces that suit. */
    static Optional<Call> anywhere(Stage stage, Predicate<Space> suits) {
        return stage.oneOf(stage.spaces.stream().filter(suits))
                .flatMap(space -> at(stage, stage.anyOf(stage.regions), space));
    }

    /** The client's next call, at any node that has the same data. */
    Optional<Call> next() {
        return at(stage, region, space).filter(call -> isCurrent() && call.generation == generation);
    }

    /** The same call as if it had begun earlier. */
    Call since(long tick, long itsGeneration, int itsEra) {
        return new Call(stage, region, node, space, keyspace, tick, itsGeneration, itsEra);
    }

    /** Whether the data that it began with is still that of its node. */
    boolean isCurrent() {
        return era == region.era && !region.isChanging && generation == Region.generation(node, space);
    }

    boolean mayWrite() {
        return space != Space.DECIDED || region.isHome;
    }

    /** Makes a request. The store's own errors are expected, and any other is a violation. */
    <T> void send(
            Function<Keyspace, CompletionStage<T>> request, Consumer<T> success, Consumer<AnnulusException> failure) {
        CompletionStage<T> reply;
        try {
            reply = request.apply(keyspace);
        } catch (AnnulusException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        reply.handle((result, thrown) -> {
                    if (thrown == null) {
                        success.accept(result);
                    } else if (causeOf(thrown) instanceof AnnulusException known) {
                        if (!(known instanceof LimitExceededException || known instanceof WrongTypeException)) {
                            stage.onFailedCall.accept(this);
                        }
                        failure.accept(known);
                    } else {
                        throw new CompletionException(causeOf(thrown));
                    }
                    return this;
                })
                .exceptionally(thrown -> {
                    Throwable cause = causeOf(thrown);
                    stage.violation(
                            "errors",
                            "a call at " + this + " failed with " + cause + " at "
                                    + Stream.of(cause.getStackTrace()).limit(3).toList());
                    return this;
                });
    }

    <T> void send(Function<Keyspace, CompletionStage<T>> request, Consumer<T> success) {
        send(request, success, failure -> stage.note(this + " " + failure));
    }

    /** Any level that the keyspace allows. */
    ReadOptions anyRead() {
        return (space == Space.DECIDED
                        ? ReadOptions.defaults()
                        : stage.anyOf(List.of(
                                ReadOptions.one(), ReadOptions.quorum(), ReadOptions.defaults(), ReadOptions.atomic())))
                .withTimeoutMillis(TIMEOUT_MILLIS);
    }

    /** The strongest level. */
    ReadOptions fullRead() {
        return space == Space.DECIDED ? ReadOptions.defaults() : ReadOptions.all();
    }

    WriteOptions anyWrite() {
        return (space == Space.DECIDED
                        ? WriteOptions.defaults()
                        : (stage.oneIn(3) ? WriteOptions.acks(1) : WriteOptions.quorum()).withSloppy(stage.oneIn(2)))
                .withTimeoutMillis(TIMEOUT_MILLIS);
    }

    /** The options of a blind put, which is the default only with a merge function. */
    WriteOptions adding(WriteOptions options) {
        return space == Space.CAUSAL ? options.withContext(Context.NONE) : options;
    }

    /** The options of an overwrite, which is the default except for a put with a merge function. */
    WriteOptions overwriting(WriteOptions options) {
        return space == Space.MERGED || stage.oneIn(4) ? options.withContext(Context.CURRENT) : options;
    }

    /** Whether a write with these options replaces whatever a causal key holds. */
    boolean overwrites(WriteOptions options, boolean isPut) {
        return space.isCausal()
                && (isPut && space == Space.MERGED
                        ? options.context().equals(Context.CURRENT)
                        : options.isOverwriting());
    }

    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    static boolean overlaps(Receipt receipt) {
        return receipt.guarantee() == Guarantee.OVERLAP || receipt.guarantee() == Guarantee.ATOMIC;
    }

    static Set<String> texts(List<byte[]> values) {
        return values.stream()
                .map(value -> new String(value, StandardCharsets.UTF_8))
                .flatMap(Union::parts)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public String toString() {
        return node.node().toString();
    }
}
