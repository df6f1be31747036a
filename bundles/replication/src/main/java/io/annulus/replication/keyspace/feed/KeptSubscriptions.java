package io.annulus.replication.keyspace.feed;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.text.EscapedLog;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches and feeds of one consumer in one keyspace, which go on with its next handle. A watch then delivers the key's state again, and a feed
 * continues at its last cursor. Any thread but the event loop.
 */
public final class KeptSubscriptions implements Subscriptions {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(KeptSubscriptions.class));

    private final String consumer;
    private final String keyspace;

    /** Guarded by this, as is the next. */
    private final Set<Kept> all = new LinkedHashSet<>();

    private Optional<Keyspace> handle = Optional.empty();

    /** @param consumer its name in messages */
    public KeptSubscriptions(String consumer, String keyspace) {
        this.consumer = consumer;
        this.keyspace = keyspace;
    }

    @Override
    public Subscription watch(byte[] key, KeyListener listener) {
        return add(new Kept(listener, FeedCursor.now(), (current, kept) -> current.watch(key, kept)));
    }

    @Override
    public Subscription follow(FeedCursor cursor, KeyListener listener) {
        return add(new Kept(listener, cursor, (current, kept) -> current.follow(kept.cursor, kept)));
    }

    private synchronized Subscription add(Kept kept) {
        kept.start(handle.orElseThrow(() -> closed("its service is not registered. Subscribe again")));
        if (!kept.ended.isDone()) {
            all.add(kept);
        }
        return kept;
    }

    /** Starts all on a handle. Call it first, and after each {@link #suspend}. */
    public synchronized void resume(Keyspace next) {
        handle = Optional.of(next);
        for (Kept kept : List.copyOf(all)) {
            try {
                kept.start(next);
            } catch (AnnulusException | IllegalArgumentException e) {
                kept.fail(e);
            }
        }
    }

    /** Stops all before their handle closes, and returns how many there are. */
    public synchronized int suspend() {
        handle = Optional.empty();
        all.forEach(Kept::stop);
        return all.size();
    }

    /** Ends all with a failure, and returns how many there were. */
    public int end(String reason) {
        List<Kept> last;
        synchronized (this) {
            suspend();
            last = List.copyOf(all);
            all.clear();
        }
        last.forEach(kept -> kept.ended.completeExceptionally(closed(reason)));
        return last.size();
    }

    private StoreClosedException closed(String reason) {
        return new StoreClosedException(
                "Keyspace '" + keyspace + "' is closed for " + consumer + ": " + reason + ".", Receipt.none(0));
    }

    /** One subscription, and the listener of each of its runs. */
    private final class Kept implements Subscription, KeyListener {
        private final KeyListener listener;
        private final BiFunction<Keyspace, Kept, Subscription> starter;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        /** Held during a call of the listener, because the last call of one run may overlap the first of the next. */
        private final Object calling = new Object();

        /** Guarded by the enclosing instance. */
        private Optional<Subscription> run = Optional.empty();

        /** Written by the listener's thread, read by the thread that resumes. */
        private volatile FeedCursor cursor;

        Kept(KeyListener listener, FeedCursor cursor, BiFunction<Keyspace, Kept, Subscription> starter) {
            this.listener = Objects.requireNonNull(listener, "listener");
            this.cursor = cursor;
            this.starter = starter;
        }

        private void start(Keyspace current) {
            Subscription started = starter.apply(current, this);
            run = Optional.of(started);
            started.ended().whenComplete((none, failure) -> {
                if (failure != null && isRun(started)) {
                    fail(failure);
                }
            });
        }

        private boolean isRun(Subscription subscription) {
            synchronized (KeptSubscriptions.this) {
                return run.equals(Optional.of(subscription));
            }
        }

        private void stop() {
            run.ifPresent(Subscription::close);
            run = Optional.empty();
        }

        /** The run stays open, because a failed feed is a problem of the node until its consumer closes it. */
        private void fail(Throwable cause) {
            LOG.warn("A watch or feed of {} in keyspace '{}' has ended: {}", consumer, keyspace, cause.getMessage());
            synchronized (KeptSubscriptions.this) {
                all.remove(this);
            }
            ended.completeExceptionally(cause);
        }

        @Override
        public CompletionStage<Void> ended() {
            return ended;
        }

        @Override
        public void close() {
            synchronized (KeptSubscriptions.this) {
                all.remove(this);
                stop();
            }
            ended.complete(null);
        }

        @Override
        public void onChange(byte[] key, ReadResult now) {
            call(() -> listener.onChange(key, now));
        }

        @Override
        public void onGap(String reason) {
            call(() -> listener.onGap(reason));
        }

        @Override
        public void onCursor(FeedCursor next) {
            cursor = next;
            call(() -> listener.onCursor(next));
        }

        private void call(Runnable call) {
            synchronized (calling) {
                ClassLoaders.runAs(listener, call);
            }
        }
    }
}
