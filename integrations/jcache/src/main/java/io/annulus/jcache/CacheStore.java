package io.annulus.jcache;

import io.annulus.api.AnnulusException;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.internal.task.Blocking;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.CacheException;

/** The records of one cache in its keyspace. Any thread. */
final class CacheStore {
    /** @param current the record after the write, or the one that made it fail */
    record Attempt(boolean isApplied, Stored current) {}

    /**
     * @param untilMillis no earlier than the expiry of the changed record
     * @param change runs on a callback thread, possibly more than once
     */
    record Update(Name name, int bytes, long untilMillis, Function<Stored, Optional<Stored>> change) {}

    /** The cache's entries in the shared keyspace. Both methods block for a scan. */
    final class SharedEntries {
        boolean exist() {
            return keys().findAny().isPresent();
        }

        /** Deletes each record that was read while the condition still held. */
        void deleteWhile(BooleanSupplier condition) {
            keys().map(key -> Map.entry(key, Expected.unchanged(Blocking.await(shared.get(key)))))
                    .takeWhile(any -> condition.getAsBoolean())
                    .forEach(read -> Blocking.await(shared.compareAndSet(
                            read.getKey(), read.getValue(), Optional.empty(), WriteOptions.defaults())));
        }

        private Stream<byte[]> keys() {
            return items(cursor -> Blocking.await(shared.iterate(cursor.keysOnly(), ReadOptions.quorum())))
                    .flatMap(List::stream)
                    .map(Item::key);
        }
    }

    private static final int MOST_PREFIX_BYTES = 900;
    private static final int BATCH_KEYS = 1_024;

    /** An expired entry stays for this long, so that an access can report its expiry to listeners. */
    private static final long GRACE_MILLIS = 60_000;

    /** No record has this version. */
    private static final long FOREIGN_VERSION = Long.MAX_VALUE;

    private static final Name HOME = new Name(ByteBuffer.wrap(new byte[] {Name.SURVEY, 'h'}), new byte[0]);

    private final Keyspace shared;
    private final ClusterClock clock;
    private final Placement placement;
    private final Optional<NearCache> near;
    private final String cacheName;
    private final byte[] prefix;
    private final boolean hasDatabase;

    /** @param hasDatabase whether the cache has a loader or a writer on this node */
    CacheStore(
            Keyspace shared,
            Host machine,
            String scope,
            String name,
            Optional<OwnKeyspace> own,
            Optional<NearCache> near,
            boolean hasDatabase) {
        this.shared = shared;
        this.clock = new ClusterClock(machine, shared);
        this.near = near;
        this.hasDatabase = hasDatabase;
        this.cacheName = name;
        this.prefix = (scope + '\0' + name + '\0').getBytes(StandardCharsets.UTF_8);
        if (prefix.length > MOST_PREFIX_BYTES || name.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "Cache name '" + name + "' is invalid. With the manager's URI it may have " + MOST_PREFIX_BYTES
                            + " bytes, and no NUL character.");
        }
        this.placement = new Placement(
                shared,
                clock,
                name,
                keyOf(HOME),
                new Marks(shared, this::keyOf, hasDatabase),
                own,
                new SharedEntries());
    }

    static <T> Stream<List<T>> batches(List<T> all) {
        return batches(all, BATCH_KEYS);
    }

    static <T> Stream<List<T>> batches(List<T> all, int size) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)));
    }

    /** The cluster's time. */
    long nowMillis() {
        return clock.millis();
    }

    /** The host with this machine's clock, which Hibernate uses for its timestamps. */
    Host machine() {
        return clock.machine();
    }

    String cacheName() {
        return cacheName;
    }

    Optional<NearCache> near() {
        return near;
    }

    /** Call it after an operation that may have changed the entry, even if that wrote nothing or failed. */
    void invalidateNear(Name name) {
        near.ifPresent(copies -> copies.invalidate(name));
    }

    /** Blocks until the cluster's time and the cache's keyspace are known. */
    void refresh() {
        call(() -> {
            clock.refresh();
            placement.refresh();
            return true;
        });
    }

    boolean hasOwnKeyspace() {
        return leased() != shared;
    }

    /** The name that consists of a key's serialized bytes. */
    Name nameOf(byte[] key) {
        return prefix.length + key.length > KeyspaceSettings.MAX_KEY_BYTES
                ? Name.digested(Name.LONG, Name.digest(key), key)
                : new Name(ByteBuffer.wrap(key), key);
    }

    Stored read(Name name) {
        Keyspace home = leased();
        return storedOf(home, name, await(() -> home.get(keyOf(name))));
    }

    /** Of several records, the one that was written last. */
    Optional<Stored> readNewest(List<Name> names) {
        Keyspace home = leased();
        return names.stream()
                .map(name -> Map.entry(name, await(() -> home.get(keyOf(name)))))
                .max(Comparator.comparingLong(read -> read.getValue() instanceof ReadResult.Found found
                        ? found.siblings().get(0).writtenMillis()
                        : 0))
                .map(read -> storedOf(home, read.getKey(), read.getValue()));
    }

    /** The records of one of the {@link #batches}, in its order. */
    List<Stored> readAll(List<Name> names) {
        List<byte[]> keys = names.stream()
                .map(name -> ByteBuffer.wrap(keyOf(name)))
                .distinct()
                .map(ByteBuffer::array)
                .toList();
        Map<ByteBuffer, ReadResult> found = new HashMap<>();
        Keyspace home = leased();
        await(() -> home.getAll(keys, ReadOptions.defaults()))
                .forEach(each -> found.put(ByteBuffer.wrap(each.key()), call(each::orElseThrow)));
        return names.stream()
                .map(name -> storedOf(home, name, found.get(ByteBuffer.wrap(keyOf(name)))))
                .toList();
    }

    int mostBytes() {
        return keyspace().settings().maxValueBytes();
    }

    boolean fits(Stored stored) {
        return stored.bytes() <= mostBytes();
    }

    void checkSize(Name name, byte[] value) {
        Stored entry = Stored.absent(name).with(Optional.of(value), Stored.NEVER);
        if (!fits(entry)) {
            throw new CacheException("The entry has " + entry.bytes() + " bytes, but the limit is "
                    + mostBytes() + ". It was not stored. Raise maxValueBytes of keyspace '"
                    + shared.settings().name() + "'.");
        }
    }

    /** Stores a record if the key still has its version. A value that leaves no room for a guard is stored without it. */
    Attempt write(Stored wanted) {
        Keyspace home = leased();
        Stored next = wanted.value().isPresent() || wanted.guard().isHeld()
                ? wanted.with(wanted.guard().doubting(doubtMillis()))
                : wanted;
        ConditionalResult result = await(() -> compareAndSet(home, next));
        invalidateNear(next.name());
        Optional<byte[]> current = result.applied() ? fitted(next).encode() : result.current();
        return new Attempt(result.applied(), storedOf(home, next.name(), current, result.version()));
    }

    /**
     * Changes records side by side, each in one consensus round, whose function sees it. False where nothing was written, because the record has
     * or needs a guard, is malformed, must lose its expiry, or the change is empty.
     */
    List<Boolean> update(List<Update> updates) {
        List<Boolean> applied =
                call(() -> new ParallelWrites<WriteResult>(any -> true).run(updates, Update::bytes, this::begin));
        placement.confirm();
        return applied;
    }

    private CompletionStage<WriteResult> begin(Update update) {
        Keyspace home = leased();
        if (doubtMillis() != 0) {
            return CompletableFuture.failedFuture(new ParallelWrites.Declined());
        }
        Merge merge = values -> (values.isEmpty()
                        ? Optional.of(Stored.absent(update.name()))
                        : Stored.decode(update.name(), values.get(0), 0, ""))
                .filter(stored -> stored.guard().equals(Guard.NONE))
                // An update without a TTL would keep the record's expiry.
                .filter(stored -> update.untilMillis() != Stored.NEVER || stored.expiryMillis() == Stored.NEVER)
                .flatMap(update.change())
                .orElseThrow(ParallelWrites.Declined::new)
                .encode();
        WriteOptions options = update.untilMillis() == Stored.NEVER
                ? WriteOptions.defaults().withTtlMillis(placement.limitOf(home).ofPlainPut())
                : keptUntil(home, update.untilMillis());
        return invalidating(update.name(), home.update(keyOf(update.name()), merge, ReadOptions.defaults(), options));
    }

    /** The caller may wait for other writes first. */
    private <T> CompletionStage<T> invalidating(Name name, CompletionStage<T> write) {
        near.ifPresent(copies -> write.whenComplete((result, failure) -> copies.invalidate(name)));
        return write;
    }

    /** Tries a change once without blocking. Completes with false if another write came between. An empty change writes nothing. */
    CompletionStage<Boolean> tryChange(Name name, Function<Stored, Optional<Stored>> change) {
        return tryChange(keyspace(), name, change);
    }

    /** As {@link #tryChange(Name, Function)}, but it follows a move that no caller on this node has noticed. */
    CompletionStage<Boolean> tryChangeAfterMoves(Name name, Function<Stored, Optional<Stored>> change) {
        return placement
                .latestKeyspace()
                .thenCompose(home -> tryChange(home, name, change))
                .thenCompose(isDone -> isDone ? placement.tryConfirm() : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Boolean> tryChange(Keyspace home, Name name, Function<Stored, Optional<Stored>> change) {
        return home.get(keyOf(name))
                .thenCompose(read -> change.apply(storedOf(home, name, read))
                        .map(next -> compareAndSet(home, next).thenApply(ConditionalResult::applied))
                        .orElseGet(() -> CompletableFuture.completedFuture(true)));
    }

    /** Only for records that nobody holds. */
    void delete(Name name) {
        await(() -> leased().delete(keyOf(name), WriteOptions.defaults()));
    }

    /** The pages of all records of entries. It iterates over the whole keyspace. */
    Stream<List<Stored>> pages() {
        Keyspace home = leased();
        return items().map(items -> items.stream()
                .map(item -> storedOf(home, nameIn(item), item.result()))
                .toList());
    }

    /** Deletes all records, including malformed ones, but passes on those that have a guard or change meanwhile. */
    void clear(Consumer<Name> contended) {
        Keyspace home = leased();
        items().forEach(items -> deleteUnchanged(
                        items.stream().map(item -> leniently(home, item)).toList())
                .forEach(contended));
    }

    /** Deletes records side by side. Returns the names of those that have a guard or have changed since they were read. */
    Set<Name> deleteUnchanged(List<Stored> records) {
        List<Stored> free =
                records.stream().filter(each -> each.guard().equals(Guard.NONE)).toList();
        Iterator<Boolean> applied = call(() -> new ParallelWrites<>(ConditionalResult::applied)
                        .run(
                                free,
                                Stored::bytes,
                                each -> invalidating(each.name(), compareAndSet(leased(), each.emptied()))))
                .iterator();
        placement.confirm();
        Set<Name> left = records.stream().map(Stored::name).collect(Collectors.toCollection(LinkedHashSet::new));
        free.stream().filter(any -> applied.next()).forEach(deleted -> left.remove(deleted.name()));
        return left;
    }

    private Stored leniently(Keyspace home, Item item) {
        String keyspace = home.settings().name();
        long version = Expected.versionOf(item.result());
        return item.result()
                .value()
                .flatMap(bytes -> Stored.decode(nameIn(item), bytes, version, keyspace))
                .orElseGet(
                        () -> new Stored(nameIn(item), Optional.empty(), Stored.NEVER, Guard.NONE, version, keyspace));
    }

    private CompletionStage<ConditionalResult> compareAndSet(Keyspace home, Stored next) {
        Optional<byte[]> bytes = fitted(next).encode();
        WriteOptions options = keptUntil(home, bytes.isEmpty() ? Stored.NEVER : next.neededUntilMillis());
        boolean hasMoved =
                next.version() != 0 && !next.keyspace().equals(home.settings().name());
        return home.compareAndSet(
                keyOf(next.name()), Expected.version(hasMoved ? FOREIGN_VERSION : next.version()), bytes, options);
    }

    private WriteOptions keptUntil(Keyspace home, long untilMillis) {
        long ttlMillis = Math.min(TtlLimit.MOST_MILLIS, Math.max(0, untilMillis - clock.millis())) + GRACE_MILLIS;
        return WriteOptions.defaults()
                .withTtlMillis(
                        untilMillis == Stored.NEVER
                                ? 0
                                : placement.limitOf(home).limited(ttlMillis));
    }

    /** The doubt that a record written now must carry, or 0. */
    private long doubtMillis() {
        long endMillis = hasDatabase ? call(placement::doubtMillis) : 0;
        return endMillis > clock.millis() ? endMillis : 0;
    }

    /** Where a request may begin now. */
    private Keyspace leased() {
        refresh();
        return keyspace();
    }

    private Keyspace keyspace() {
        return placement.keyspace();
    }

    private Stored fitted(Stored next) {
        if (fits(next) || next.value().isEmpty()) {
            return next;
        }
        return next.guard().doubtMillis() == 0 ? next.with(Guard.NONE) : next.emptied();
    }

    private Stream<List<Item>> items() {
        return items(cursor -> await(() -> leased().iterate(cursor, ReadOptions.quorum())));
    }

    private Stream<List<Item>> items(Function<Cursor, Chunk<Item>> read) {
        return Stream.iterate(
                        Optional.of(read.apply(Cursor.start())),
                        Optional::isPresent,
                        page -> page.flatMap(Chunk::next).map(read))
                .map(page -> page.orElseThrow().items().stream()
                        .filter(item -> Arrays.mismatch(item.key(), prefix) == prefix.length)
                        .filter(item -> item.key()[prefix.length] != Name.SURVEY)
                        .toList());
    }

    private Name nameIn(Item item) {
        return nameOf(Arrays.copyOfRange(item.key(), prefix.length, item.key().length));
    }

    private Stored storedOf(Keyspace home, Name name, ReadResult result) {
        return storedOf(home, name, result.value(), Expected.versionOf(result));
    }

    private Stored storedOf(Keyspace home, Name name, Optional<byte[]> bytes, long version) {
        if (bytes.isEmpty()) {
            return Stored.absent(name);
        }
        return Stored.decode(name, bytes.get(), version, home.settings().name())
                .orElseThrow(
                        () -> new CacheException("Keyspace '" + home.settings().name()
                                + "' has a value under this cache's name that is not a cache entry. Clear the cache."));
    }

    private byte[] keyOf(Name name) {
        byte[] id = name.id().array();
        return ByteBuffer.allocate(prefix.length + id.length)
                .put(prefix)
                .put(id)
                .array();
    }

    private <T> T await(Supplier<CompletionStage<T>> operation) {
        T result = call(() -> Blocking.await(operation.get()));
        placement.confirm();
        return result;
    }

    private static <T> T call(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (AnnulusException e) {
            throw new CacheException(e.getMessage(), e);
        }
    }
}
