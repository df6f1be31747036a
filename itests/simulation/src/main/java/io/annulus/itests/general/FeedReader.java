package io.annulus.itests.general;

import io.annulus.api.bulk.Item;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.spi.consensus.LeaseKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Follows one keyspace's change feed on any node. The key of every acknowledged write must come, unless a gap was reported since. */
final class FeedReader implements Workload {

    private final Stage stage;
    private final Region region;
    private final Space space;
    private final Map<Key, Long> fed = new HashMap<>();
    private FeedCursor cursor = FeedCursor.now();

    /** The tick from which on the feed claims to be complete. */
    private long completeSince = Long.MAX_VALUE;

    private long nextNanos;

    /** Whether the last read was refused because the keyspace has no feed. A reader that is told so expects no keys. */
    private boolean isOff;

    FeedReader(Stage stage, Space space) {
        this.stage = stage;
        this.region = stage.anyOf(stage.regions);
        this.space = space;
    }

    @Override
    public void step() {
        if (stage.world.nanos() >= nextNanos) {
            // At times the reader falls so far behind that a short log overflows.
            nextNanos = stage.world.nanos() + (stage.oneIn(4) ? 10_000_000_000L : 500_000_000L);
            read();
        }
    }

    @Override
    public List<String> missing() {
        read();
        return Call.at(stage, region, space).stream()
                .filter(any -> !isOff)
                .flatMap(stage.ledger::facts)
                .filter(fact -> fact.write().origin == region
                        && fact.write().end != Long.MAX_VALUE
                        && fact.write().start > completeSince)
                .filter(fact -> fed.getOrDefault(fact.write().key, 0L) < fact.write().start)
                .map(fact -> "feed: the feed of " + region + " has neither " + fact.write() + " nor a gap")
                .toList();
    }

    private void read() {
        FeedCursor from = cursor;
        Call.at(stage, region, space)
                .ifPresent(call -> call.send(keyspace -> changes(call, from), changes -> {
                    if (cursor == from) {
                        cursor = changes.next();
                        changes.gap().ifPresent(gap -> stage.note("the feed has a gap: " + gap));
                        completeSince = changes.gap().isPresent() || completeSince == Long.MAX_VALUE
                                ? stage.tick()
                                : completeSince;
                        changes.items().forEach(item -> take(call, item));
                    }
                }));
    }

    /** The operator may have turned the feed off. */
    private CompletionStage<Changes> changes(Call call, FeedCursor from) {
        try {
            isOff = false;
            return call.keyspace().changes(FeedCursor.parse(from.toString()));
        } catch (IllegalArgumentException e) {
            if (!stage.plan.has(Ingredient.EDIT_SETTING)) {
                throw e;
            }
            stage.note(call + " has no feed: " + e);
            isOff = true;
            return new CompletableFuture<>();
        }
    }

    private void take(Call call, Item item) {
        Key key = Key.of(space, item.key());
        stage.met.add(Ingredient.FEEDS);
        if (LeaseKeys.isLease(item.key(), item.result().values().stream().findAny())) {
            stage.violation("feed", "the feed returned the lease " + LeaseKeys.nameOf(item.key()));
        }
        fed.put(key, stage.tick());
        if (stage.ledger.knows(key) && key.isPlain()) {
            stage.ledger.judge(call, "the feed", key, Call.texts(item.result().values()), fact -> false);
        }
    }
}
