package io.annulus.replication.keyspace.feed;

import io.annulus.api.bulk.Item;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.ring.Token;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.text.EscapedLog;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a change feed page by page for a listener, and drops recent repetitions. It passes a gap only if the listener has handled that. */
public final class FeedFollower extends Listening {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(FeedFollower.class));
    private static final int IDLE_MILLIS = 100;
    /** The least time from one poll to the next that news starts, so that a busy feed is still read in pages. */
    private static final int LEAST_MILLIS = 5;

    /** A poll's cost grows with the ring, and so does that time. */
    private static final int MEMBERS_PER_MILLI = 10;

    private static final int REMEMBERED_KEYS = 4_096;

    private final Function<FeedCursor, CompletionStage<Changes>> feed;
    private final boolean dropsRepeats;

    /** Used by one callback at a time. */
    private final Map<Token, Long> tags = new LinkedHashMap<>();

    private FeedCursor cursor;
    private long polledNanos;
    private boolean hasNews;

    /** Present between two polls if the first has read to the end. */
    private Optional<Cancellable> idle = Optional.empty();

    /** Set by the callback whose listener failed at a gap, before the event loop goes on. */
    private Optional<Runnable> failure = Optional.empty();

    /** @param dropsRepeats whether equal tags mean equal results, as without a merge function */
    public FeedFollower(
            Subscriber subscriber,
            Function<FeedCursor, CompletionStage<Changes>> feed,
            FeedCursor cursor,
            boolean dropsRepeats) {
        super(subscriber);
        this.feed = feed;
        this.cursor = cursor;
        this.dropsRepeats = dropsRepeats;
    }

    @Override
    void goOn(KeyspaceState state) {
        if (failure.isPresent()) {
            // Only to notice that it is closed.
            node.after(RETRY_MILLIS, this::step);
            return;
        }
        FeedCursor from = cursor;
        polledNanos = node.now();
        hasNews = false;
        deliver(feed.apply(from), changes -> tell(changes, from), changes -> {
            failure.ifPresent(Runnable::run);
            cursor = changes.map(Changes::next).orElse(from);
            if (changes.filter(page -> !page.hasMore()).isPresent()) {
                rest();
            } else {
                node.after(changes.isPresent() ? 0 : RETRY_MILLIS, this::step);
            }
        });
    }

    /** A member has logged a change that the last poll may have missed. */
    void wake() {
        hasNews = true;
        idle.ifPresent(timer -> {
            timer.cancel();
            rest();
        });
    }

    private void rest() {
        long leastMillis = LEAST_MILLIS + node.ring().members().size() / MEMBERS_PER_MILLI;
        long millis = hasNews ? Math.max(0, leastMillis - node.millisSince(polledNanos)) : IDLE_MILLIS;
        idle = Optional.of(node.after(Math.min(IDLE_MILLIS, millis), () -> {
            idle = Optional.empty();
            step();
        }));
    }

    private void tell(Changes changes, FeedCursor from) {
        if (changes.gap().isPresent() && !passes(changes.gap().get())) {
            return;
        }
        for (Item item : changes.items()) {
            if (isNew(item)) {
                tell(listener -> listener.onChange(item.key(), item.result()));
            }
        }
        if (!changes.next().equals(from)) {
            tell(listener -> listener.onCursor(changes.next()));
        }
    }

    private boolean passes(String gap) {
        LOG.warn("The change feed of keyspace '{}' has a gap. {}", subscriber.keyspace(), gap);
        tags.clear();
        try {
            call(listener -> listener.onGap(gap));
            return true;
        } catch (RuntimeException e) {
            String message = "A change feed of keyspace '" + subscriber.keyspace()
                    + "' has ended at a gap that its listener did not handle. " + gap
                    + " Close the subscription, and follow the feed with an onGap that iterates over the keyspace.";
            failure = Optional.of(() -> fail(message, e));
            return false;
        }
    }

    private boolean isNew(Item item) {
        Long before = tags.put(Token.of(item.key()), item.result().tag());
        if (tags.size() > REMEMBERED_KEYS) {
            tags.remove(tags.keySet().iterator().next());
        }
        return !dropsRepeats || before == null || before != item.result().tag();
    }
}
