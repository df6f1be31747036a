package io.annulus.itests.general;

import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** What one restore in place may bring back, and what it owes while it runs and afterwards. */
final class RestoredKeys {
    private static final Duration LOOK = Duration.ofMillis(100);

    private final Stage stage;
    private final Region region;
    private final long truncationTick;
    private final long startTick;
    private final Map<Space, Long> generations = new EnumMap<>(Space.class);
    private final Map<Key, List<Write>> values = new LinkedHashMap<>();
    private final List<Write> crdtChanges;
    private boolean isAlone = true;
    private boolean hasWritten;
    private boolean isRunning = true;

    /**
     * Allows the backup's contents to come back, in this region only. The copies of a linearizable keyspace follow their home.
     *
     * @param targets a call for each keyspace, after its truncation
     * @param truncationTick before the first truncation
     */
    RestoredKeys(List<Call> targets, Path folder, List<Write> crdtChanges, long truncationTick) {
        stage = targets.get(0).stage();
        region = targets.get(0).region();
        startTick = stage.tick();
        this.truncationTick = truncationTick;
        this.crdtChanges = crdtChanges;
        for (Call call : targets) {
            Space space = call.space();
            generations.put(space, call.generation());
            Write.Return accepted = new Write.Return(
                    Excuse.RESTORE, space == Space.DECIDED ? stage.reachOf(region) : List.of(region), startTick);
            for (StoredRecord record : RestoreTrial.recordsIn(
                    folder, space.keyspace, call.keyspace().records())) {
                Key key = Key.of(space, record.key());
                List<byte[]> stored =
                        record.values().stream().map(StoredValue::bytes).toList();
                for (Write write : stage.ledger.storedIn(space, record)) {
                    write.generation = OptionalLong.empty();
                    write.returns.add(accepted);
                }
                List<Write> found = stage.ledger.find(key, Call.texts(stored));
                if (key.isPlain() && !found.isEmpty()) {
                    values.put(key, found);
                }
            }
        }
        probe();
    }

    /** Whether a node has the keyspaces into which the restore began. */
    boolean isTargetOf(SimulatedAnnulus node) {
        return generations.keySet().stream()
                .allMatch(space -> Region.generation(node, space) == generations.get(space));
    }

    /** From now on, links or imports may bring writes from before the truncation. */
    void share() {
        isAlone &= !stage.plan.has(Ingredient.REGIONS) && !stage.plan.has(Ingredient.IMPORT);
    }

    void noteWrite() {
        hasWritten = true;
    }

    void giveUp() {
        isRunning = false;
    }

    /** The region now promises the backup's values. They are read back at once. */
    void finish(SimulatedAnnulus node) {
        isRunning = false;
        values.forEach((key, writes) -> since(node, key).ifPresent(call -> {
            writes.forEach(write -> stage.ledger.promise(call, write, true, List.of()));
            read(key, ReadOptions.quorum(), (read, seen) -> Call.overlaps(seen.receipt()));
        }));
        crdtChanges.forEach(
                write -> since(node, write.key).ifPresent(call -> stage.ledger.promiseValue(call, write, List.of())));
    }

    /** A call that spans the restore, unless the key's data was replaced meanwhile. */
    private Optional<Call> since(SimulatedAnnulus node, Key key) {
        return Call.at(stage, region, node, key.space())
                .filter(call -> isTarget(call) && stage.checks.isOwed(upsetOf(key)))
                .map(call -> call.since(startTick, call.generation(), call.era()));
    }

    private boolean isTarget(Call call) {
        return Long.valueOf(call.generation()).equals(generations.get(call.space()));
    }

    /** A majority has each restored key, so it outlasts the loss of one node. */
    private Optional<Excuse> upsetOf(Key key) {
        List<Excuse> causes = stage.upsets.since(startTick, region, key).toList();
        return causes.stream()
                .filter(cause -> cause != Excuse.LINK_CHANGE || key.space() == Space.DECIDED)
                .filter(cause -> cause != Excuse.LOST_NODE || Collections.frequency(causes, cause) > 1)
                .findFirst();
    }

    /** A key that has not arrived must not read as absent: at any level on a node that knows of the restore, and at a quorum on any node. */
    private void probe() {
        if (isRunning) {
            stage.world.after(LOOK, this::probe);
            boolean isWriting = hasWritten;
            Set<SimulatedAnnulus> knowing =
                    region.serving().filter(InPlaceRestores::knowsOfRestore).collect(Collectors.toSet());
            stage.oneOf(values.keySet().stream())
                    .ifPresent(key -> read(
                            key,
                            stage.oneIn(2) ? ReadOptions.one() : ReadOptions.quorum(),
                            (call, seen) -> isRunning
                                    && seen.values().isEmpty()
                                    && (knowing.contains(call.node()) && InPlaceRestores.knowsOfRestore(call.node())
                                            || isWriting && Call.overlaps(seen.receipt()))));
        }
    }

    private void read(Key key, ReadOptions level, BiPredicate<Call, Reads.Seen> owes) {
        String how = isRunning ? "a read during the restore" : "a read after the restore";
        Call.at(stage, region, key.space())
                .filter(this::isTarget)
                .ifPresent(call -> Reads.read(
                        call,
                        how,
                        key,
                        key.space() == Space.DECIDED ? call.anyRead() : level.withTimeoutMillis(Call.TIMEOUT_MILLIS),
                        seen -> {
                            if (call.isCurrent() && owes.test(call, seen) && stage.checks.isOwed(upsetOf(key))) {
                                values.get(key).forEach(write -> require(write, seen.values(), how + " at " + call));
                            }
                        }));
    }

    /** The ledger accepts any later write in place of a value, even one that the truncation has deleted. */
    private void require(Write write, Set<String> shown, String read) {
        boolean isUntouched = isAlone
                && !stage.expiries.mayHaveExpired(write)
                && stage.ledger
                        .writes()
                        .noneMatch(other -> other.key.equals(write.key)
                                && other != write
                                && !other.isRefused
                                && other.end > truncationTick);
        if (isUntouched && !write.isIn(shown)) {
            stage.violation("restore", read + " shows " + shown + " without " + write);
        }
        stage.ledger.require(region, write, shown, "restore", read);
    }
}
