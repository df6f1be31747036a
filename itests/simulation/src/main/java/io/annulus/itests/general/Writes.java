package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.internal.LeaseKeys;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Puts and deletes plain keys for the ledger. With write ids, it retries or resolves those that end unknown, on any node and at times much later. */
final class Writes {

    private static final int HOT_KEYS = 2;
    private static final int COLD_KEYS = 16;

    private record Named(WriteId id, long nanos) {}

    private final Stage stage;

    /** Ids that were taken right after another of the same key, and that the next writer of the key uses. */
    private final Map<List<Object>, Named> spareIds = new HashMap<>();

    private int values;
    private boolean hasEnded;

    Writes(Stage stage) {
        this.stage = stage;
    }

    Key hotKey(Space space) {
        int number = stage.random.nextInt(HOT_KEYS);
        boolean isBesideLease = number == 0 && space == Space.DECIDED && stage.plan.has(Ingredient.LEASES);
        return new Key(space, isBesideLease ? LeaseKeys.SHARED_PREFIX + LeaseClients.SHARED_NAME : "hot" + number);
    }

    Key coldKey(Space space) {
        return new Key(space, "cold" + stage.random.nextInt(COLD_KEYS));
    }

    Optional<String> newValue() {
        return Optional.of("v" + ++values);
    }

    /** No retry begins from now on. */
    void end() {
        hasEnded = true;
    }

    /**
     * @param value empty for a delete
     * @param seen the values of the read whose context the options have
     */
    void write(
            Call call,
            Key key,
            Optional<String> value,
            Set<String> seen,
            WriteOptions options,
            BiConsumer<Write, WriteResult> then) {
        if (!call.mayWrite()) {
            return;
        }
        Optional<Named> id =
                stage.plan.has(Ingredient.WRITE_IDS) && !stage.oneIn(3) ? idFor(call, key) : Optional.empty();
        WriteOptions named =
                id.map(Named::id).map(options.withSloppy(false)::withWriteId).orElse(options);
        Write write = begin(call, key, value, seen, options);
        id.filter(any -> key.space().isCausal()).ifPresent(name -> {
            write.hasId = true;
            write.rankNanos = name.nanos();
        });
        stage.note(call
                + (write.isOverwrite ? " overwrites with " : " writes ")
                + write
                + id.map(name -> " as " + name.id()).orElse(""));
        attempt(call, write, named, then, failure -> {
            write.isRefused = failure.effect() == AnnulusException.Effect.NOT_APPLIED;
            if (!write.isRefused && id.isPresent()) {
                long mostMillis = stage.oneIn(4) ? 60_000 : 1_000;
                stage.world.after(
                        Duration.ofMillis(stage.random.between(1, mostMillis)), () -> settle(call, write, named));
            }
        });
    }

    /** Enters a write into the ledger as an overwrite if its options make it one. */
    Write begin(Call call, Key key, Optional<String> value, Set<String> seen, WriteOptions options) {
        return call.overwrites(options, value.isPresent())
                ? stage.ledger.beginOverwrite(call, key, value)
                : stage.ledger.begin(call, key, value, seen);
    }

    /** A put without options, and so without a write id, which would rule out stand-ins. */
    Write putByDefault(Call call, Key key, Consumer<Boolean> hasFailed) {
        Write write = begin(call, key, newValue(), Set.of(), WriteOptions.defaults());
        stage.note(call + " writes " + write + " by default");
        attempt(call, write, WriteOptions.defaults(), (same, result) -> hasFailed.accept(false), failure -> {
            write.isRefused = failure.effect() == AnnulusException.Effect.NOT_APPLIED;
            hasFailed.accept(true);
        });
        return write;
    }

    private Optional<Named> idFor(Call call, Key key) {
        List<Object> place = List.of(call.region().name, call.era(), key);
        if (spareIds.containsKey(place)) {
            return Optional.of(spareIds.remove(place));
        }
        try {
            WriteId id = call.keyspace().newWriteId(key.bytes());
            if (key.space().isCausal() && stage.oneIn(2)) {
                WriteId next = call.keyspace().newWriteId(key.bytes());
                boolean swaps = stage.oneIn(2);
                spareIds.put(place, new Named(swaps ? id : next, stage.world.nanos()));
                id = swaps ? next : id;
            }
            return Optional.of(new Named(id, stage.world.nanos()));
        } catch (AnnulusException e) {
            stage.note(call + " has no write id: " + e);
            return Optional.empty();
        }
    }

    private void attempt(
            Call call,
            Write write,
            WriteOptions options,
            BiConsumer<Write, WriteResult> then,
            Consumer<AnnulusException> otherwise) {
        byte[] key = write.key.bytes();
        call.send(
                keyspace -> write.value
                        .map(text -> keyspace.put(key, text.getBytes(StandardCharsets.UTF_8), options))
                        .orElseGet(() -> keyspace.delete(key, options)),
                result -> {
                    options.writeId().ifPresent(any -> stage.met.add(Ingredient.WRITE_IDS));
                    if (!result.discarded()) {
                        stage.ledger.acknowledge(call, write, result.receipt());
                        then.accept(write, result);
                    } else if (write.key.space().isCausal()) {
                        stage.ranks.checkLoser(write);
                    }
                },
                failure -> {
                    stage.note(call + " failed to write " + write + ": " + failure);
                    otherwise.accept(failure);
                });
    }

    /** Returns false if the options have become invalid, because the operator has lowered N below their W. */
    private boolean retry(Call call, Write write, WriteOptions options) {
        try {
            attempt(call, write, options, (same, result) -> {}, failure -> {});
            return true;
        } catch (IllegalArgumentException e) {
            if (options.acks() <= call.keyspace().settings().copies()) {
                throw e;
            }
            stage.note(call + " cannot retry " + write + ": " + e);
            return false;
        }
    }

    private void settle(Call first, Write write, WriteOptions options) {
        Call.at(stage, first.region(), first.space())
                .filter(call -> !hasEnded
                        && call.mayWrite()
                        && call.era() == first.era()
                        && call.generation() == first.generation())
                .ifPresent(call -> {
                    if (stage.oneIn(2) && retry(call, write, options)) {
                        return;
                    }
                    call.send(
                            keyspace -> keyspace.outcome(
                                    write.key.bytes(),
                                    WriteId.parse(
                                            options.writeId().orElseThrow().toString())),
                            fate -> {
                                stage.note(call + " resolved " + write + ": " + fate);
                                write.isBarred = fate == WriteFate.NOT_APPLIED && call.isCurrent();
                            });
                });
    }
}
