package io.annulus.storage;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.MemoryRead;
import io.annulus.spi.storage.MemoryReads;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableOptions;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.storage.TokenSet;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordJoin;
import io.annulus.storage.memtable.Memtable;
import io.annulus.storage.merge.EntryCursor;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.quarantine.Healed;
import io.annulus.storage.quarantine.HealedRange;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.quarantine.TokenRanges;
import io.annulus.storage.sstable.Damage;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.sstable.Summary;
import io.annulus.storage.value.ValueCompression;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One table. Its view is replaced by the log thread (a memtable is frozen) and by the store thread (runs are written out or
 * merged), and read by any thread.
 */
final class LsmTable implements Table, MemoryReads {

    private final int number;
    private final String name;

    /** Set by the loop, read by all threads. */
    private volatile RecordJoin join;

    /** How it is kept; set by the loop, read by all threads. */
    private volatile TableOptions options;

    private final CommitPipeline pipeline;
    private final Reads reads;
    private final Quarantine quarantine;
    private final AtomicReference<TableView> view;
    private final TableCounts counts = new TableCounts();
    private final ValueCompression valueCompression = new ValueCompression();

    /** What the log alone held; written out soon. */
    private final WeakReference<Memtable> replayed;

    /** The greatest rank in these sorted tables; owned by the loop. */
    private long rank;

    private WeakReference<List<SSTable>> ranked = new WeakReference<>(null);

    /** Owned by the loop. */
    private final List<Consumer<Token>> listeners = new ArrayList<>();

    /** Writes that wait to be synced; owned by the loop. */
    private int syncing;

    /** Writes that come after them; owned by the loop. */
    private final List<Runnable> heldBack = new ArrayList<>();

    /** Set by the loop before the table is used; empty unless it holds versioned records. */
    private volatile Optional<TableLeaves> leaves = Optional.empty();

    /** Set by the loop, read by all threads. */
    private volatile DeadKeys deadKeys = DeadKeys.NONE;

    LsmTable(int number, TableSpec spec, CommitPipeline pipeline, Reads reads, Quarantine quarantine, TableView view) {
        this.number = number;
        this.name = spec.name();
        this.join = spec.join();
        this.options = spec.options();
        this.pipeline = pipeline;
        this.reads = reads;
        this.quarantine = quarantine;
        this.view = new AtomicReference<>(view);
        this.replayed = new WeakReference<>(
                view.frozen().isEmpty() ? null : view.frozen().get(0));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void append(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
        append(token, key, record, SpaceClaim.ORDINARY, completion);
    }

    @Override
    public void append(Token token, byte[] key, byte[] record, SpaceClaim claim, Completion<Durability> completion) {
        write(token, key, EntryKind.RECORD, record, claim, completion);
    }

    @Override
    public void replace(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
        write(token, key, EntryKind.REPLACEMENT, record, SpaceClaim.UPKEEP, completion);
    }

    private void write(
            Token token,
            byte[] key,
            EntryKind kind,
            byte[] record,
            SpaceClaim claim,
            Completion<Durability> completion) {
        EntryKey place = checkedPlace(token, key);
        try {
            join.verify(record);
        } catch (CorruptRecordException e) {
            completion.onFailure(new CorruptDataException(
                    "the record passed in for table " + name() + ", token " + token + " is corrupt: " + e.getMessage(),
                    e));
            return;
        }
        pipeline.submit(
                new PendingWrite(this, new StoredEntry(place, kind, record), options.durability(), claim, completion));
    }

    @Override
    public void remove(Token token, byte[] key, Completion<Durability> completion) {
        StoredEntry removal = StoredEntry.removal(checkedPlace(token, key));
        pipeline.submit(new PendingWrite(this, removal, options.durability(), SpaceClaim.UPKEEP, completion));
    }

    @Override
    public void read(Token token, byte[] key, Completion<Optional<byte[]>> completion) {
        DeadKeys dead = deadKeys;
        long cutoffMillis = dead.exactCutoffMillis();
        TableRead read = new TableRead(
                this,
                reads,
                new EntryKey(token, key),
                cutoffMillis == DeadKeys.NO_CUTOFF
                        ? completion
                        : Completion.of(
                                found -> completion.onResult(
                                        found.filter(record -> !dead.isDead(key, record, cutoffMillis))),
                                completion::onFailure));
        reads.begin(token, read);
    }

    @Override
    public void leaveOut(DeadKeys keys) {
        deadKeys = keys;
    }

    DeadKeys deadKeys() {
        return deadKeys;
    }

    @Override
    public MemoryRead readFromMemory(Token token, byte[] key) {
        if (pipeline.isClosed()) {
            return MemoryRead.MISS;
        }
        EntryKey place = new EntryKey(token, key);
        // Repaired ranges are read before the view, so that the view holds the records that repaired them.
        Healed healed = quarantine.healed(number);
        try {
            Versions versions = Versions.of(view.get(), healed, place, join(), Versions.CACHED_BLOCKS);
            // A range that was dropped meanwhile may be gone from only some of the view's SSTables.
            if (!versions.isComplete() || quarantine.healed(number) != healed) {
                return MemoryRead.MISS;
            }
            boolean isInMemory = versions.isInMemory();
            Optional<byte[]> record = isInMemory ? versions.record() : versions.cachedLargeRecord();
            if (!isInMemory && record.isEmpty()) {
                return MemoryRead.MISS;
            }
            versions.count(reads.counts());
            return MemoryRead.hit(record);
        } catch (RuntimeException e) {
            // The caller falls back to read(), which meets the same failure, reports it and quarantines its source.
            return MemoryRead.MISS;
        }
    }

    @Override
    public List<String> whereToLook(Token token, byte[] key) {
        Healed healed = quarantine.healed(number);
        return Versions.whereToLook(view.get(), healed, new EntryKey(token, key));
    }

    @Override
    public long mostRank() {
        TableView now = view.get();
        List<Memtable> frozen = now.frozen();
        if (!frozen.isEmpty() && replayed.refersTo(frozen.get(frozen.size() - 1))) {
            return Summary.ANY_RANK;
        }
        if (!ranked.refersTo(now.sstables())) {
            ranked = new WeakReference<>(now.sstables());
            rank = now.sstables().stream()
                    .mapToLong(table -> table.summary().mostRank())
                    .filter(most -> most != Summary.ANY_RANK)
                    .max()
                    .orElse(RecordJoin.NO_RANK);
        }
        return rank;
    }

    @Override
    public void scan(
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            Completion<List<Entry>> completion) {
        scan(wanted, from, to, afterKey, limit, TableScan.Kind.RECORDS, completion);
    }

    @Override
    public void scanForPurge(
            Token from, Token to, Optional<byte[]> afterKey, int limit, Completion<List<Entry>> completion) {
        scan(TokenSet.ALL, from, to, afterKey, limit, TableScan.Kind.PURGE, completion);
    }

    /** As a scan, but what is damaged is passed over; loop. */
    void remains(
            TokenSet wanted,
            TokenRange range,
            Optional<byte[]> afterKey,
            int limit,
            Completion<List<Entry>> completion) {
        scan(wanted, range.from(), range.to(), afterKey, limit, TableScan.Kind.REMAINS, completion);
    }

    private void scan(
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            TableScan.Kind kind,
            Completion<List<Entry>> completion) {
        if (to.compareTo(from) < 0) {
            completion.onResult(List.of());
            return;
        }
        TokenRange range = new TokenRange(from, to);
        TableScan scan = new TableScan(this, kind, wanted, range, afterKey, limit);
        while (!pipeline.isClosed()) {
            // In this order: who sees a healed range finds the records that healed it.
            Healed healed = quarantine.healed(number);
            TableView now = view.get();
            List<SSTable> overlapping = now.overlapping(range.from(), range.to());
            if (retained(overlapping)) {
                reads.submit(overlapping, () -> scan.read(now, overlapping, healed), completion);
                return;
            }
        }
        completion.onFailure(Refusal.closed());
    }

    @Override
    public Cancellable listen(Consumer<Token> listener) {
        // A wrapper, so that one listener that listens twice is cancelled once.
        Consumer<Token> added = listener::accept;
        listeners.add(added);
        return () -> listeners.remove(added);
    }

    @Override
    public Optional<MemoryReads> memoryReads() {
        return Optional.of(this);
    }

    @Override
    public MerkleLeaves leaves() {
        return leaves.orElseThrow();
    }

    /** Takes note of the ranges among these that are now hidden in this table's older SSTables; any thread. */
    void hidden(List<HealedRange> healed) {
        List<TokenRange> own = healed.stream()
                .filter(range -> range.table() == number)
                .map(HealedRange::range)
                .toList();
        leaves.filter(kept -> !own.isEmpty()).ifPresent(kept -> kept.invalidate(own));
    }

    void use(TableLeaves merkleLeaves) {
        leaves = Optional.of(merkleLeaves);
    }

    /** Replaces the oldest frozen memtable with the SSTable that was written from it; store thread. */
    void flushed(Memtable memtable, SSTable sstable, FlushPacing pacing) {
        if (leaves.isPresent()) {
            leaves.get().flushed(memtable, sstable, pacing);
        }
        change(now -> now.withFlushed(memtable, sstable));
    }

    /** A record was joined into it, or may have been; loop. */
    void joined(Token token) {
        reads.writeEnded(token);
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).accept(token);
        }
    }

    /** So many more wait, or fewer; loop. */
    void syncing(int more) {
        syncing += more;
        if (syncing == 0 && !heldBack.isEmpty()) {
            List<Runnable> writes = List.copyOf(heldBack);
            heldBack.clear();
            writes.forEach(Runnable::run);
        }
    }

    /**
     * Whether a write that need not be synced begins later, by a task that must not throw, once none waits for that any more: the table was kept otherwise until now, and what is synced is
     * shown later than what is written at once. Loop.
     */
    boolean isHeldBack(Runnable write) {
        return syncing > 0 && heldBack.add(write);
    }

    /** Store thread. */
    Overwrites overwritesIn(Memtable frozen) {
        return new Overwrites(this, frozen, quarantine.healed(number));
    }

    /** What was written to it; any thread. */
    TableCounts counts() {
        return counts;
    }

    /** For the large records that are written beside the log. */
    ValueCompression valueCompression() {
        return valueCompression;
    }

    int number() {
        return number;
    }

    TableOptions options() {
        return options;
    }

    /** Keeps it another way from now on; loop. */
    void keep(TableOptions other) {
        options = other;
    }

    /** Takes the join of an updated bundle, whose old code must neither run on nor stay loaded; loop. */
    void renew(RecordJoin offered) {
        Class<?> type = offered.getClass();
        if (type != join.getClass() && type.getName().equals(join.getClass().getName())) {
            join = offered;
        }
    }

    RecordJoin join() {
        return join;
    }

    TableView view() {
        return view.get();
    }

    /** Replaces the view; log or store thread. */
    void change(Function<TableView, TableView> change) {
        view.updateAndGet(change::apply);
    }

    /** Freezes the active memtable and puts an empty one in its place; log thread. */
    Memtable freeze() {
        Memtable frozen = view.get().active();
        change(now -> now.withActive(new Memtable(frozen.count())));
        return frozen;
    }

    private static EntryKey checkedPlace(Token token, byte[] key) {
        if (key.length > EntryKey.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key of " + key.length + " bytes exceeds the limit of " + EntryKey.MAX_KEY_BYTES + " bytes");
        }
        return new EntryKey(token, key);
    }

    /** Any thread. */
    boolean isClosed() {
        return pipeline.isClosed();
    }

    /** Any thread. */
    Healed healed() {
        return quarantine.healed(number);
    }

    record Source(SSTable sstable, TokenRanges passedOver) {}

    static List<Source> sources(List<SSTable> sstables, TokenRange range, Healed healed, boolean isOfRemains) {
        List<Source> sources = new ArrayList<>();
        for (SSTable sstable : sstables) {
            TokenRanges passedOver = healed.hiddenIn(sstable.info().lastSequence());
            if (isOfRemains) {
                for (Damage damage : sstable.damages()) {
                    passedOver = passedOver.with(damage.range());
                }
            }
            // A corrupt block or index that is repaired within the range must not fail the scan for its other tokens.
            sources.add(new Source(sstable, passedOver.isEmpty() ? passedOver : passedOver.withAllBut(range)));
        }
        return sources;
    }

    static List<EntryCursor> runs(TableView view, List<Source> sstables, EntryKey start, Token to) {
        List<EntryCursor> runs = new ArrayList<>();
        runs.add(view.active().cursor(start));
        view.frozen().forEach(memtable -> runs.add(memtable.cursor(start)));
        sstables.forEach(source -> runs.add(source.sstable().cursor(start, to, source.passedOver())));
        return runs;
    }

    private static boolean retained(List<SSTable> sstables) {
        for (int i = 0; i < sstables.size(); i++) {
            if (!sstables.get(i).retain()) {
                sstables.subList(0, i).forEach(SSTable::release);
                return false;
            }
        }
        return true;
    }
}
