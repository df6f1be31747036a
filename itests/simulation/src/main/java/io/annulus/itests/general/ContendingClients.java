package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/** Clients on all nodes of a region that change one key at the same moment, so that their nodes collide, pause and repeat. */
final class ContendingClients implements Workload {

    private static final Key UPDATED = new Key(Space.CAUSAL, "updated");
    private static final int BURST_ODDS = 12;
    private static final int CALLS_PER_NODE = 3;

    private static final int MOST_COUNTERS = 4;

    private final Stage stage;
    private final Writes writes;
    private int increments;

    ContendingClients(Stage stage, Writes writes) {
        this.stage = stage;
        this.writes = writes;
    }

    @Override
    public void step() {
        Region region = stage.anyOf(stage.regions);
        boolean counts = stage.oneIn(2);
        if (!stage.oneIn(BURST_ODDS)) {
            Call.at(stage, region, Space.CAUSAL)
                    .ifPresent(call ->
                            Reads.read(call, "a read", counts ? counter() : UPDATED, call.anyRead(), seen -> {}));
            return;
        }
        region.serving()
                .flatMap(node -> Call.at(stage, region, node, Space.CAUSAL).stream())
                .toList()
                .forEach(call -> {
                    ReadOptions read = call.anyRead();
                    WriteOptions write = call.anyWrite();
                    for (int left = 1 + stage.random.nextInt(CALLS_PER_NODE); left > 0; left--) {
                        if (counts && increments < MOST_COUNTERS * Reads.DIGITS) {
                            increment(call, read, write);
                        } else if (stage.ranks.drawsOverwrite(call) && stage.oneIn(3)) {
                            writes.write(call, UPDATED, writes.newValue(), Set.of(), write, (same, result) -> {});
                        } else {
                            update(call, read, write);
                        }
                    }
                });
    }

    private Key counter() {
        return new Key(Space.CAUSAL, Key.COUNTER + "-contended" + increments / Reads.DIGITS);
    }

    private void increment(Call call, ReadOptions read, WriteOptions options) {
        Key key = counter();
        int digit = increments++ % Reads.DIGITS;
        Write write = stage.ledger.begin(call, key, Optional.of(Reads.digit(digit)), Set.of());
        call.send(
                keyspace -> keyspace.counter(key.bytes()).with(read, options).increment(1L << 2 * digit),
                result -> {
                    stage.met.add(Ingredient.CONTENTION);
                    stage.ledger.acknowledge(call, write, result.receipt());
                },
                failure -> {
                    stage.note(call + " failed to write " + write + ": " + failure);
                    write.isRefused = failure.effect() == AnnulusException.Effect.NOT_APPLIED;
                });
    }

    private void update(Call call, ReadOptions read, WriteOptions options) {
        Tries tries = new Tries(call, UPDATED);
        Merge merge = values -> tries.begin(writes.newValue(), Call.texts(values))
                .value
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
        call.send(
                keyspace -> keyspace.update(UPDATED.bytes(), merge, read, options),
                result -> {
                    stage.met.add(Ingredient.CONTENTION);
                    stage.ledger.acknowledge(call, tries.last(), result.receipt());
                },
                tries::fail);
    }
}
