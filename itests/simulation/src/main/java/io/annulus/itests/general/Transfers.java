package io.annulus.itests.general;

import io.annulus.api.Receipt;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Exact exports, and imports of them into any region, at any age and with pauses between their batches. */
final class Transfers {

    private static final int BATCH = 12;
    private static final int ATTEMPTS = 3;

    /** @param facts what the export must hold */
    private record Export(
            Region region, Space space, long startMillis, List<StoredRecord> records, List<Fact> facts, long token) {}

    private final Stage stage;
    private final LeaseClients leases;
    private final Runnable leap;
    private final List<Export> exports = new ArrayList<>();
    private final Map<Space, ExportJob> jobs = new EnumMap<>(Space.class);

    /** @param leap lets more than {@code tombstone.hours} pass */
    Transfers(Stage stage, Registers registers, LeaseClients leases, Runnable leap) {
        this.stage = stage;
        this.leases = leases;
        this.leap = leap;
        stage.spaces.stream()
                .filter(space -> space != Space.BOUNDED)
                .forEach(space -> jobs.put(space, new ExportJob(stage, registers, leases)));
    }

    /** Takes an export, or imports one. Returns whether something was imported. */
    boolean step(Region region) {
        repeatInterrupted(region);
        if (exports.isEmpty() || stage.oneIn(3)) {
            stage.oneOf(jobs.keySet().stream()).ifPresent(space -> {
                export(region, space);
                // If this one fails, its files stay through the operator's next steps.
                attempt(region, space, true);
            });
            return false;
        }
        Export export = stage.anyOf(exports);
        return region.desk()
                .flatMap(node -> Call.at(stage, region, node, export.space()))
                .filter(Call::mayWrite)
                .filter(call -> importInto(call, export))
                .isPresent();
    }

    void repeatInterrupted(Region region) {
        jobs.forEach((space, job) -> {
            if (job.isInterrupted()) {
                export(region, space);
            }
        });
    }

    private void export(Region region, Space space) {
        for (int left = ATTEMPTS; left > 0 && !attempt(region, space, left > 1 && stage.oneIn(2)); left--) {
            stage.pause(0, 500);
        }
    }

    private boolean attempt(Region region, Space space, boolean mayFail) {
        Optional<ExportJob.Finished> finished = region.desk()
                .flatMap(node -> Call.at(stage, region, node, space))
                .flatMap(call -> jobs.get(space).attempt(call, mayFail));
        finished.ifPresent(file -> keep(file.start(), file.records()));
        return finished.isPresent();
    }

    private void keep(ExportJob.Start start, List<StoredRecord> records) {
        Call call = start.scan().first();
        List<Fact> facts = stage.ledger
                .facts(call)
                .filter(fact -> fact.overlaps() && start.scan().overlaps())
                .toList();
        exports.add(new Export(call.region(), call.space(), start.millis(), records, facts, start.token()));
    }

    private boolean importInto(Call call, Export export) {
        boolean overwrites = stage.oneIn(8);
        // The age of another cluster's export says nothing about the deletes of this one.
        boolean acceptsAnyAge = export.space() == Space.DECIDED || export.region() != call.region() || stage.oneIn(3);
        stage.note("OPERATOR imports an export of " + export.region() + " at " + call
                + (overwrites ? ", overwriting" : acceptsAnyAge ? ", at any age" : ""));
        if (export.space() == Space.DECIDED) {
            call.region().newEra();
        }
        boolean hasImported = false;
        for (int from = 0; from < export.records().size(); from += BATCH) {
            List<StoredRecord> batch =
                    export.records().subList(from, Math.min(export.records().size(), from + BATCH));
            Optional<Call> next = Call.at(stage, call.region(), call.node(), export.space());
            if (next.isEmpty()
                    || !(overwrites ? overwrite(next.get(), batch) : merge(next.get(), export, batch, acceptsAnyAge))) {
                return hasImported;
            }
            hasImported = true;
            if (stage.plan.has(Ingredient.LEAP) && stage.oneIn(16)) {
                leap.run();
            }
        }
        if (export.space() == Space.DECIDED && hasImported && !stage.haveClocksFailed()) {
            leases.inherit(call.region(), export.token());
        }
        return hasImported;
    }

    private boolean overwrite(Call call, List<StoredRecord> batch) {
        writesOf(call, batch).forEach(write -> {
            write.generation = OptionalLong.empty();
            stage.ledger.overwrite(write.key);
        });
        return stage.command("overwrite", () -> call.keyspace().records().overwrite(batch))
                .isPresent();
    }

    private boolean merge(Call call, Export export, List<StoredRecord> batch, boolean acceptsAnyAge) {
        writesOf(call, batch).forEach(write -> write.generation = OptionalLong.empty());
        List<Map.Entry<byte[], byte[]>> entries = batch.stream()
                .map(record -> Map.entry(record.key(), record.record()))
                .toList();
        Records target = call.keyspace().records();
        Runnable accept = () -> stage.ledger.acceptReturn(writesOf(call, batch).filter(any -> acceptsAnyAge));
        accept.run();
        Optional<List<KeyResult<Receipt>>> results = stage.command(
                "merge", () -> acceptsAnyAge ? target.join(entries) : target.join(entries, export.startMillis()));
        accept.run();
        // A linearizable keyspace keeps the values that it has.
        results.filter(any -> export.space() != Space.DECIDED)
                .ifPresent(all -> all.forEach(result -> result.result().ifPresent(receipt -> export.facts().stream()
                        .filter(fact -> fact.write().key.equals(Key.of(call.space(), result.key())))
                        .forEach(fact -> stage.ledger.promiseValue(call, fact.write(), Ledger.holdersOf(receipt))))));
        return results.filter(
                        all -> all.stream().allMatch(result -> result.failure().isEmpty()))
                .isPresent();
    }

    private Stream<Write> writesOf(Call call, List<StoredRecord> batch) {
        Set<Key> keys =
                batch.stream().map(record -> Key.of(call.space(), record.key())).collect(Collectors.toSet());
        return stage.ledger.writes().filter(write -> keys.contains(write.key));
    }
}
