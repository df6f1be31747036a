package io.annulus.storage;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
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
import io.annulus.storage.quarantine.HealedRange;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.support.loop.Steps;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What an engine tells of damage, and how it is told to make it good. Used on the loop. */
final class EngineIntegrity implements Integrity {

    private final EngineParts parts;
    private final Fence fence;
    private final Quarantine quarantine;
    private final TableStore store;
    private final Map<String, LsmTable> tables;
    private final Verifier verifier;
    private final Supplier<Job> flush;
    private final Doubts doubts;

    /** Ranges that are healed for readers alone; owned by the loop. */
    private final List<Runnable> later = new ArrayList<>();

    private boolean isFlushing;

    /** The drops that were requested during a flush for others, and share the next one. */
    private final List<Runnable> unprepared = new ArrayList<>();

    private boolean isPreparing;

    EngineIntegrity(
            EngineParts parts,
            Fence fence,
            Quarantine quarantine,
            TableStore store,
            Map<String, LsmTable> tables,
            Verifier verifier,
            Supplier<Job> flush) {
        this.parts = parts;
        this.fence = fence;
        this.quarantine = quarantine;
        this.store = store;
        this.tables = tables;
        this.verifier = verifier;
        this.flush = flush;
        this.doubts = Doubts.load(verifier.system());
    }

    @Override
    public List<QuarantinedRange> quarantined() {
        return quarantine.ranges();
    }

    @Override
    public Cancellable listen(DamageListener listener) {
        return quarantine.listen(listener);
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
        opened(table).remains(wanted, new TokenRange(from, to), afterKey, limit, completion);
    }

    @Override
    public void heal(String table, Token from, Token to, List<Entry> records, Completion<Integer> completion) {
        heal(opened(table), new TokenRange(from, to), records, completion);
    }

    /** First the records become durable, then the quarantine is lifted. The records are all that the range is to hold. */
    private void heal(LsmTable table, TokenRange range, List<Entry> records, Completion<Integer> completion) {
        for (Entry entry : records) {
            if (!range.contains(entry.token())) {
                throw new IllegalArgumentException("a repair record with token " + entry.token()
                        + " is outside the token range " + range.from() + " to " + range.to());
            }
        }
        // What is found damaged from now on was not known when the records were gathered: it waits for the next
        // healing.
        List<HealedRange> healed = quarantine.openIn(table.number(), range).stream()
                .map(found -> new HealedRange(found.table(), found.range().intersection(range), found.sequence()))
                .toList();
        // The table's own durability stands for the records that came before.
        Set<Durability> durabilities = EnumSet.of(table.options().durability());
        Steps appends = new Steps();
        for (Entry entry : records) {
            table.append(entry.token(), entry.key(), entry.record(), appends.<Durability>add(durabilities::add));
        }
        Runnable lift = () -> {
            if (durabilities.equals(Set.of(Durability.SYNCED)) && !healed.isEmpty()) {
                keep(table, healed, completion);
            } else {
                quarantine.show(healed);
                if (!healed.isEmpty()) {
                    keepLater(table, healed);
                }
                completion.onResult(healed.size());
            }
        };
        appends.then(lift, completion::onFailure);
    }

    @Override
    public Doubts doubts() {
        return doubts;
    }

    @Override
    public void prepareDrop(String table, Completion<RangeDrop> completion) {
        PreparedDrop drop = new PreparedDrop(parts, quarantine, store, opened(table));
        unprepared.add(() -> drop.prepare(completion));
        if (!isPreparing) {
            flushForDrops();
        }
    }

    private void flushForDrops() {
        List<Runnable> taken = List.copyOf(unprepared);
        unprepared.clear();
        isPreparing = !taken.isEmpty();
        if (isPreparing) {
            Runnable flushed = () -> {
                taken.forEach(Runnable::run);
                flushForDrops();
            };
            // Without a flush, as on a full disk, they still drop what is in SSTables.
            flush.get().onEnd(Completion.of(job -> flushed.run(), failure -> flushed.run()));
        }
    }

    @Override
    public Job verify(long bytesPerSecond) {
        return verifier.verify(bytesPerSecond);
    }

    @Override
    public Job verifyAnew(long bytesPerSecond) {
        return verifier.verifyAnew(bytesPerSecond);
    }

    /** Makes ranges durable that readers see already, once the records are that healed them. */
    private void keepLater(LsmTable table, List<HealedRange> healed) {
        later.add(() -> keep(table, healed, Completion.of(done -> {}, failure -> {})));
        if (!isFlushing) {
            flushLater();
        }
    }

    /** What is in sorted tables is durable. One that fails leaves the quarantine to the next life, or to the next healing. */
    private void flushLater() {
        List<Runnable> taken = List.copyOf(later);
        later.clear();
        isFlushing = !taken.isEmpty();
        if (isFlushing) {
            flush.get()
                    .onEnd(Completion.of(
                            job -> {
                                if (job.state() == Job.State.DONE) {
                                    taken.forEach(Runnable::run);
                                }
                                flushLater();
                            },
                            failure -> flushLater()));
        }
    }

    /** Makes healed ranges durable, lets readers see them, and completes on the loop with their number. */
    private void keep(LsmTable table, List<HealedRange> healed, Completion<Integer> completion) {
        EngineThreads.runOrFail(parts.threads().store(), completion, () -> lift(table, healed, completion));
    }

    /** Store thread: first the manifest, then what readers see, then what is merged. */
    private void lift(LsmTable table, List<HealedRange> healed, Completion<Integer> completion) {
        quarantine.addHealed(healed);
        boolean isKept = store.keepQuarantine();
        parts.loop().execute(() -> {
            if (!isKept) {
                completion.onFailure(refusal());
                return;
            }
            quarantine.show(healed);
            parts.onStoreThread(() -> store.compact(table));
            completion.onResult(healed.size());
        });
    }

    private RuntimeException refusal() {
        Optional<? extends RuntimeException> fenced = fence.refusal();
        return fenced.isPresent() ? fenced.get() : Refusal.closed();
    }

    private LsmTable opened(String table) {
        LsmTable opened = tables.get(table);
        if (opened == null) {
            throw new IllegalArgumentException("table " + table + " is not open; open it with its join function first");
        }
        return opened;
    }
}
