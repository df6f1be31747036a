package io.annulus.replication.keyspace.feed;

import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Session;
import io.annulus.api.bulk.Item;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.internal.session.Floor;
import io.annulus.replication.keyspace.bulk.Batches;
import io.annulus.replication.keyspace.keys.CheckedKeys;
import io.annulus.replication.keyspace.keys.SessionKey;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.spi.version.RecordFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** The watches and feeds of one consumer's handle. Any thread; never blocks. */
public final class Notifications implements Subscriptions {
    private final CheckedKeys keys;
    private final Caller caller;
    private final RecordFormat versioning;
    private final Semaphore subscriptions;
    private final WatchTurns turns;

    /** @param subscriptions one permit for each further watch or feed of the node */
    public Notifications(CheckedKeys keys, RecordFormat versioning, Semaphore subscriptions) {
        this.keys = keys;
        this.caller = keys.caller();
        this.versioning = versioning;
        this.subscriptions = subscriptions;
        this.turns = new WatchTurns(caller.node());
    }

    /** Without syncs there are no atomic reads, so a session keeps the watch from going back, until a crash undoes what it saw. */
    @Override
    public Subscription watch(byte[] key, KeyListener listener) {
        Caller reader = caller.with(caller.access().ofWatches(), false);
        AtomicReference<Session> session = new AtomicReference<>(Session.begin());
        Supplier<CompletionStage<ReadResult>> read = () -> isSynced()
                ? keys.protocol().getUnmerged(reader, key, ReadOptions.atomic())
                : keys.protocol()
                        .getUnmerged(reader, key, ReadOptions.quorum().withSession(session.get()))
                        .whenComplete((result, failure) -> {
                            if (failure instanceof GuaranteeNotMetException) {
                                session.set(Session.begin());
                            }
                        });
        return new KeyWatch(
                        subscriber(listener),
                        turns,
                        versioning,
                        key,
                        read,
                        result -> caller.merging().merged(result))
                .start();
    }

    @Override
    public Subscription follow(FeedCursor cursor, KeyListener listener) {
        requireFeed(cursor);
        FeedWaits waits = new FeedWaits(caller.node());
        FeedFollower follower = new FeedFollower(
                subscriber(listener),
                from -> catchUp(listener, from).orElseGet(() -> poll(from, Optional.of(waits))),
                cursor,
                !caller.merging().isAsked());
        waits.onNews(follower::wake);
        return follower.start();
    }

    public CompletionStage<Changes> changes(FeedCursor cursor) {
        requireFeed(cursor);
        return poll(cursor, Optional.empty());
    }

    private Optional<CompletionStage<Changes>> catchUp(KeyListener listener, FeedCursor at) {
        return listener instanceof RegisteredFeed service
                ? service.catchUp(at, page -> readAll(page, key -> neverOlder()))
                : Optional.empty();
    }

    private CompletionStage<Changes> poll(FeedCursor cursor, Optional<FeedWaits> waits) {
        StoreStage<FeedPoll.Polled> polled = caller.run(
                Operation.GET,
                0,
                0,
                (keyspace, leftMillis, done) ->
                        new FeedPoll(caller.node(), versioning, keyspace, cursor, waits, done).start(leftMillis));
        return Batches.compound(caller, polled.thenCompose(this::read), 0);
    }

    private CompletionStage<Changes> read(FeedPoll.Polled page) {
        List<byte[]> changed =
                page.floors().keySet().stream().map(ByteBuffer::array).toList();
        return readAll(changed, key -> atLeast(key, page.floors().get(ByteBuffer.wrap(key))))
                .thenApply(items -> new Changes(items, page.next(), page.hasMore(), page.gap()));
    }

    private CompletionStage<List<Item>> readAll(List<byte[]> all, Function<byte[], ReadOptions> options) {
        return Batches.each(
                        caller,
                        all,
                        0,
                        Long.MAX_VALUE,
                        index -> keys.get(all.get(index), options.apply(all.get(index))))
                .thenApply(results -> results.stream()
                        .map(each -> new Item(each.key(), each.orElseThrow()))
                        .toList());
    }

    /** The member that logged a write may be the only one that has it yet. */
    private ReadOptions atLeast(byte[] key, Floor floor) {
        Session session = SessionKey.sessionAfter(caller.settings().name(), Token.of(key), floor);
        return neverOlder().withSession(session);
    }

    private ReadOptions neverOlder() {
        return isSynced() ? ReadOptions.atomic() : ReadOptions.quorum();
    }

    private boolean isSynced() {
        return caller.settings().durability() == Durability.SYNCED;
    }

    private void requireFeed(FeedCursor cursor) {
        Objects.requireNonNull(cursor, "cursor");
        if (!caller.rules().hasFeed()) {
            throw new IllegalArgumentException("Keyspace '" + caller.settings().name()
                    + "' has no change feed. Set feed = true in annulus.keyspace-"
                    + caller.settings().name() + ".cfg on every node, or with kv:keyspace-set.");
        }
    }

    private Subscriber subscriber(KeyListener listener) {
        return new Subscriber(caller, subscriptions, Objects.requireNonNull(listener, "listener"));
    }
}
