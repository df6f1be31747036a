package io.annulus.itests.general;

import io.annulus.api.WriteOptions;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Clients that read, add, replace, overwrite and delete at all levels, in all three modes. */
final class PlainClients implements Workload {

    private static final int MOST_FRESH_KEYS = 40;
    private static final int MOST_PROBE_KEYS = 60;
    private static final int BATCH_KEYS = 12;
    private static final int BURST_KEYS = 12;
    private static final int PIPELINE_ODDS = 24;
    private static final int PIPELINE_PUTS = 8;

    private final Stage stage;
    private final Writes writes;
    private final RegionWaits waits;
    private final List<Space> spaces;
    private final Set<Key> batched = new HashSet<>();
    private int freshKeys;
    private int probeKeys;

    PlainClients(Stage stage, Writes writes, RegionWaits waits) {
        this.stage = stage;
        this.writes = writes;
        this.waits = waits;
        this.spaces =
                stage.spaces.stream().filter(space -> space != Space.BOUNDED).toList();
    }

    @Override
    public void step() {
        stage.oneOf(spaces.stream())
                .flatMap(space -> Call.at(stage, stage.anyOf(stage.regions), space))
                .ifPresent(call -> {
                    Key key = stage.oneIn(3) ? writes.hotKey(call.space()) : writes.coldKey(call.space());
                    if (stage.oneIn(PIPELINE_ODDS)) {
                        pipeline(call);
                    }
                    if (stage.ranks.drawsOverwrite(call) && stage.oneIn(2)) {
                        overwrite(call, key);
                        return;
                    }
                    switch (stage.random.nextInt(8)) {
                        case 0 -> putBlindly(call, key);
                        case 1 ->
                            putBlindly(
                                    call,
                                    freshKeys < MOST_FRESH_KEYS ? new Key(call.space(), "fresh" + freshKeys++) : key);
                        case 2, 3 -> Reads.read(call, "a read", key, call.anyRead(), seen -> {});
                        default -> Reads.read(call, "a read", key, call.anyRead(), seen -> supersede(call, key, seen));
                    }
                });
    }

    /**
     * A batch job puts some keys that nobody else uses, and deletes others. They rest long enough to be purged, and are written again
     * afterwards, also on a node that is cut off.
     */
    void runBatch() {
        for (int i = 0; i < BATCH_KEYS && !spaces.isEmpty(); i++) {
            Key key = new Key(spaces.get(i < BATCH_KEYS / 2 ? 0 : i % spaces.size()), "batch" + i);
            Call.at(stage, stage.anyOf(stage.regions), key.space())
                    .filter(any -> stage.oneIn(2))
                    .ifPresent(call -> {
                        if (batched.remove(key)) {
                            Reads.read(call, "a read", key, call.anyRead(), seen -> {
                                if (!seen.values().isEmpty()) {
                                    supersede(call, key, seen, Optional.empty());
                                }
                            });
                        } else {
                            batched.add(key);
                            WriteOptions options = key.space() == Space.DECIDED
                                    ? call.anyWrite()
                                    : WriteOptions.acks(1).withTimeoutMillis(Call.TIMEOUT_MILLIS);
                            writes.write(
                                    call, key, writes.newValue(), Set.of(), call.adding(options), waits::afterWrite);
                        }
                    });
        }
    }

    /** The clients of one node put new keys, and accept any replica. */
    void burst(Region region, SimulatedAnnulus node) {
        WriteOptions options = WriteOptions.acks(1).withSloppy(true).withTimeoutMillis(Call.TIMEOUT_MILLIS);
        for (int i = 0; i < BURST_KEYS; i++) {
            stage.oneOf(spaces.stream().filter(space -> space != Space.DECIDED))
                    .flatMap(space -> Call.at(stage, region, node, space))
                    .ifPresent(call -> writes.write(
                            call,
                            new Key(call.space(), "fresh" + freshKeys++),
                            writes.newValue(),
                            Set.of(),
                            stage.ranks.drawsOverwrite(call) ? call.overwriting(options) : call.adding(options),
                            waits::afterWrite));
        }
    }

    /** Each node puts a new key with the default options into each quorum keyspace. Returns the puts, which the ledger completes. */
    List<Write> putByDefault(Region region, List<SimulatedAnnulus> nodes) {
        return nodes.stream()
                .flatMap(node -> spaces.stream()
                        .filter(space -> space != Space.DECIDED)
                        .flatMap(space -> Call.at(stage, region, node, space).stream()))
                .map(call -> writes.putByDefault(call, new Key(call.space(), "fresh" + freshKeys++), hasFailed -> {}))
                .toList();
    }

    /** A default put for a {@link DefaultCallProbe}. Their number is limited, because the end of the run reads every key. */
    void probe(Call call, Consumer<Boolean> hasFailed) {
        if (spaces.contains(call.space()) && call.space() != Space.DECIDED && probeKeys < MOST_PROBE_KEYS) {
            writes.putByDefault(call, new Key(call.space(), "probe" + probeKeys++), hasFailed);
        }
    }

    /** Puts that do not wait for each other share messages, and keep the owners busy enough to hold back their journal entries. */
    private void pipeline(Call call) {
        for (int i = 0; i < PIPELINE_PUTS; i++) {
            putBlindly(call, writes.coldKey(call.space()));
        }
    }

    private void putBlindly(Call call, Key key) {
        writes.write(call, key, writes.newValue(), Set.of(), call.adding(call.anyWrite()), waits::afterWrite);
    }

    /** At times several overwrites wait for the key, so that the node may combine them. */
    private void overwrite(Call call, Key key) {
        WriteOptions options = call.overwriting(call.anyWrite());
        for (int left = stage.oneIn(4) ? 3 : 1; left > 0; left--) {
            writes.write(
                    call,
                    key,
                    stage.oneIn(4) ? Optional.empty() : writes.newValue(),
                    Set.of(),
                    options,
                    waits::afterWrite);
        }
    }

    private void supersede(Call read, Key key, Reads.Seen seen) {
        supersede(read, key, seen, seen.values().isEmpty() || stage.oneIn(3) ? writes.newValue() : Optional.empty());
    }

    private void supersede(Call read, Key key, Reads.Seen seen, Optional<String> value) {
        read.next().ifPresent(call -> {
            WriteOptions options =
                    key.space().isCausal() ? call.anyWrite().withContext(seen.context()) : call.anyWrite();
            writes.write(call, key, value, seen.values(), options, waits::afterWrite);
        });
    }
}
