package io.annulus.simulator;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedDisk.Slot;
import io.annulus.spi.directory.Doubts;
import io.annulus.spi.repair.RangeDrop;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.DamageListener;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.Integrity;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.QuarantinedRange;
import io.annulus.spi.storage.TokenSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a {@link SimulatedStorage} knows of the places of its disk that were damaged; the disk knows them all at once. */
final class SimulatedIntegrity implements Integrity {

    private final SimulatedDisk disk;
    private final SimulatedLoop loop;
    private final Map<String, SimulatedTable> tables;
    private final Doubts doubts;
    private final List<DamageListener> listeners = new ArrayList<>();
    private List<QuarantinedRange> reported = List.of();

    SimulatedIntegrity(SimulatedDisk disk, SimulatedLoop loop, Map<String, SimulatedTable> tables, Doubts doubts) {
        this.doubts = doubts;
        this.disk = disk;
        this.loop = loop;
        this.tables = tables;
    }

    @Override
    public List<QuarantinedRange> quarantined() {
        List<QuarantinedRange> ranges = new ArrayList<>();
        for (String table : tables.keySet()) {
            if (disk.corruptTokens().isEmpty() && disk.destroyed(table).isEmpty()) {
                continue;
            }
            Stream.concat(disk.corruptTokens().stream(), disk.destroyed(table).stream())
                    .forEach(token -> ranges.add(new QuarantinedRange(
                            table, token, token, disk.fileOf(token), "token " + token + " is corrupt")));
        }
        ranges.sort(Comparator.comparing(QuarantinedRange::table).thenComparing(QuarantinedRange::from));
        return List.copyOf(ranges);
    }

    @Override
    public Cancellable listen(DamageListener listener) {
        DamageListener added = listener::onDamage;
        listeners.add(added);
        tell(added, quarantined());
        return () -> listeners.remove(added);
    }

    /** Tells the listeners of the ranges that were not quarantined at the last call. */
    void reportNew() {
        List<QuarantinedRange> now = quarantined();
        List<QuarantinedRange> found =
                now.stream().filter(range -> !reported.contains(range)).toList();
        reported = now;
        if (!found.isEmpty()) {
            listeners.forEach(listener -> tell(listener, found));
        }
    }

    private void tell(DamageListener listener, List<QuarantinedRange> ranges) {
        loop.execute(() -> {
            if (listeners.contains(listener)) {
                ranges.forEach(listener::onDamage);
            }
        });
    }

    @Override
    public void remains(
            String table,
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            Completion<List<Entry>> completion) {
        opened(table).remains(wanted, from, to, afterKey, limit, completion);
    }

    @Override
    public void heal(String table, Token from, Token to, List<Entry> records, Completion<Integer> completion) {
        SimulatedTable healed = opened(table);
        Map<Token, String> known = new TreeMap<>();
        disk.destroyed(table).subSet(from, true, to, true).forEach(token -> known.put(token, disk.fileOf(token)));
        int[] waiting = {records.size() + 1};
        List<Throwable> failures = new ArrayList<>();
        Runnable end = () -> {
            if (--waiting[0] > 0) {
                return;
            }
            if (failures.isEmpty()) {
                known.entrySet().removeIf(token -> !token.getValue().equals(disk.fileOf(token.getKey())));
                disk.destroyed(table).removeAll(known.keySet());
                completion.onResult(known.size() + disk.heal(from, to));
            } else {
                completion.onFailure(failures.get(0));
            }
        };
        for (Entry entry : records) {
            healed.append(entry.token(), entry.key(), entry.record(), Completion.of(done -> end.run(), failure -> {
                failures.add(failure);
                end.run();
            }));
        }
        end.run();
    }

    @Override
    public Doubts doubts() {
        return doubts;
    }

    /** A record that is joined with another one before the commit stays whole. */
    @Override
    public void prepareDrop(String table, Completion<RangeDrop> completion) {
        Map<Slot, byte[]> prepared = new TreeMap<>(disk.records(opened(table).name()));
        completion.onResult(new RangeDrop() {
            @Override
            public void commit(List<KeyspaceRange> ranges, Completion<Integer> dropped) {
                prepared.forEach((slot, record) -> {
                    KeyspaceRange place = new KeyspaceRange(table, slot.token(), slot.token());
                    if (ranges.stream().anyMatch(place::overlaps)
                            && disk.records(table).get(slot) == record) {
                        disk.remove(table, slot);
                    }
                });
                dropped.onResult(ranges.size());
            }

            @Override
            public void cancel() {
                prepared.clear();
            }
        });
    }

    /** Done at once: there are no bytes to be read. */
    @Override
    public Job verify(long bytesPerSecond) {
        reportNew();
        return new DoneJob(loop, 1, "verification");
    }

    @Override
    public Job verifyAnew(long bytesPerSecond) {
        return verify(bytesPerSecond);
    }

    private SimulatedTable opened(String table) {
        SimulatedTable opened = tables.get(table);
        if (opened == null) {
            throw new IllegalArgumentException(
                    "Table " + table + " is not open. Open it with its join function first.");
        }
        return opened;
    }
}
