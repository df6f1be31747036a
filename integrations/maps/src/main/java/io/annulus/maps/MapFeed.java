package io.annulus.maps;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.api.map.MapListener;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.text.EscapedLog;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the change feed of a map for a listener. After a gap it sends every key and tombstone, and after a restart of the node's request path
 * it goes on at its cursor. One step runs at a time, on a callback thread; any thread may close it.
 */
final class MapFeed<K, V> implements Subscription, KeyListener {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(MapFeed.class));
    private static final int RETRY_MILLIS = 500;

    private final MapKeyspace keyspace;
    private final MapTypes<K, V> types;
    private final MapListener<K, V> listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Everything before it has been delivered. Written and read by successive steps. */
    private volatile FeedCursor cursor;

    /** Guarded by this. */
    private Optional<Subscription> following = Optional.empty();

    MapFeed(MapKeyspace keyspace, MapTypes<K, V> types, MapListener<K, V> listener) {
        this.keyspace = keyspace;
        this.types = types;
        this.listener = listener;
    }

    /** Completes once no later write can be missed. */
    CompletionStage<Subscription> start() {
        return keyspace.call((served, retries) -> mark(served.keyspace()).thenApply(none -> {
            follow(served.keyspace());
            return this;
        }));
    }

    private CompletionStage<Void> mark(Keyspace store) {
        return store.changes(FeedCursor.now()).thenAccept(changes -> cursor = changes.next());
    }

    private void follow(Keyspace store) {
        Subscription subscription = store.follow(cursor, this);
        synchronized (this) {
            following = Optional.of(subscription);
        }
        if (ended.isDone()) {
            subscription.close();
        }
        subscription.ended().whenComplete((none, failure) -> {
            if (failure != null) {
                retry(Retries.causeOf(failure), this::resume);
            }
        });
    }

    private CompletionStage<Void> resume(Keyspace store) {
        follow(store);
        return completedFuture(null);
    }

    @Override
    public void onChange(byte[] key, ReadResult now) {
        tell(() -> listener.onChange(types.decodeKey(key), valueOf(now)));
    }

    private Optional<V> valueOf(ReadResult result) {
        if (!(result instanceof ReadResult.Found found)) {
            return Optional.empty();
        }
        List<byte[]> values = found.siblings().stream()
                .sorted(Comparator.comparingLong(Sibling::writtenMillis))
                .map(Sibling::value)
                .toList();
        return Optional.of(types.decodeValue(
                values.size() == 1 ? values.get(0) : types.siblings().resolve(values)));
    }

    @Override
    public void onCursor(FeedCursor next) {
        cursor = next;
    }

    @Override
    public void onGap(String reason) {
        stopFollowing();
        tell(() -> listener.onGap(reason));
        step(store -> mark(store).thenRun(() -> sendAll(Cursor.start())));
    }

    private void sendAll(Cursor from) {
        step(store -> store.records()
                .read(from)
                .thenCompose(page -> store.getAll(
                                page.items().stream().map(StoredRecord::key).toList(), ReadOptions.defaults())
                        .thenAccept(results -> {
                            results.forEach(result -> onChange(result.key(), result.orElseThrow()));
                            page.next().ifPresentOrElse(this::sendAll, () -> step(this::resume));
                        })));
    }

    private void step(Function<Keyspace, CompletionStage<Void>> step) {
        if (!ended.isDone()) {
            attempt(step).whenComplete((none, failure) -> {
                if (failure != null) {
                    retry(Retries.causeOf(failure), step);
                }
            });
        }
    }

    private CompletionStage<Void> attempt(Function<Keyspace, CompletionStage<Void>> step) {
        try {
            return step.apply(keyspace.served().keyspace());
        } catch (RuntimeException e) {
            return failedFuture(e);
        }
    }

    private void retry(Throwable cause, Function<Keyspace, CompletionStage<Void>> step) {
        if (!(cause instanceof AnnulusException)) {
            LOG.error("A listener of map '{}' has ended. Listen again.", keyspace.name(), cause);
            ended.completeExceptionally(cause);
            return;
        }
        keyspace.host().pause(RETRY_MILLIS).whenComplete((none, stopped) -> {
            if (stopped == null) {
                step(step);
            } else if (ended.completeExceptionally(cause)) {
                LOG.info("A listener of map '{}' has ended, because its node or bundle stops.", keyspace.name());
            }
        });
    }

    private void tell(Runnable call) {
        try {
            if (!ended.isDone()) {
                ClassLoaders.runAs(listener, call);
            }
        } catch (RuntimeException e) {
            LOG.error("A listener of map '{}' failed. It will get later changes.", keyspace.name(), e);
        }
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }

    @Override
    public void close() {
        ended.complete(null);
        stopFollowing();
    }

    private void stopFollowing() {
        Optional<Subscription> current;
        synchronized (this) {
            current = following;
        }
        current.ifPresent(Subscription::close);
    }
}
