package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.Receipt;
import io.annulus.api.WriteResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Enters writes into the ledger that replace whatever the store's own read finds. Such a write may replace any value that began before it ended,
 * and must replace those that a quorum read had to see at its start. All changes of their CRDTs must begin here.
 */
final class Overwrites {

    /** A write whose outcome the client does not know yet. */
    final class Pending {
        final Write write;

        private final Call call;
        private final Predicate<String> covers;

        private Pending(Call call, Write write, Predicate<String> covers) {
            this.call = call;
            this.write = write;
            this.covers = covers;
        }

        byte[] value() {
            return write.value.orElseThrow().getBytes(StandardCharsets.UTF_8);
        }

        void send(Function<Keyspace, CompletionStage<WriteResult>> request) {
            call.send(request, this::succeed, this::fail);
        }

        void succeed(WriteResult result) {
            if (!result.discarded()) {
                acknowledge(result.receipt());
            }
        }

        void acknowledge(Receipt receipt) {
            // A quorum that includes a node which has lost its data need not have seen them.
            if (call.space().isCausal() && !write.isOverwrite) {
                write.replaces.removeIf(old -> receipt.fallbacks() > 0 || !stage.checks.isOwed(stage.upsets.of(old)));
            }
            stage.met.add(ingredient);
            stage.ledger.acknowledge(call, write, receipt);
        }

        void fail(AnnulusException failure) {
            stage.note(call + " failed to write " + write + ": " + failure);
            write.isRefused = failure.effect() == AnnulusException.Effect.NOT_APPLIED;
        }

        private void mayReplace(Write other) {
            if (write.end > other.start
                    && other.value.filter(covers).isPresent()
                    && !other.successors.contains(write)) {
                other.successors.add(write);
            }
        }
    }

    private final Stage stage;
    private final Ingredient ingredient;
    private final Map<Key, List<Pending>> begun = new HashMap<>();

    Overwrites(Stage stage, Ingredient ingredient) {
        this.stage = stage;
        this.ingredient = ingredient;
    }

    Pending begin(Call call, Key key, Optional<String> value) {
        if (key.isPlain() && key.space().isCausal()) {
            Pending pending = new Pending(call, stage.ledger.beginOverwrite(call, key, value), any -> true);
            stage.note(call + " overwrites with " + pending.write);
            return pending;
        }
        return begin(call, key, value, any -> true);
    }

    /** @param covers the values that it replaces if it finds them */
    Pending begin(Call call, Key key, Optional<String> value, Predicate<String> covers) {
        Set<String> certain = stage.ledger
                .owedValues(call, key)
                .filter(old -> key.space() != Space.LATEST || old.endNanos < stage.world.nanos() - Ledger.CLOCK_NANOS)
                .flatMap(old -> old.value.stream())
                .filter(covers)
                .collect(Collectors.toSet());
        Pending pending = new Pending(call, stage.ledger.begin(call, key, value, certain), covers);
        stage.note(call + " writes " + pending.write);
        List<Pending> others = begun.computeIfAbsent(key, any -> new ArrayList<>());
        for (Pending other : others) {
            pending.mayReplace(other.write);
            other.mayReplace(pending.write);
        }
        others.add(pending);
        return pending;
    }
}
