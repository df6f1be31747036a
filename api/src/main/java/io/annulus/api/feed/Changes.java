package io.annulus.api.feed;

import io.annulus.api.bulk.Item;
import java.util.List;
import java.util.Optional;

/**
 * One page of a change feed.
 *
 * @param items the keys that changed, each with its current state; a key may come again without a further change
 * @param next where to continue
 * @param hasMore whether more changes are waiting
 * @param gap why changes before {@code next} may be missing, if so; iterate over the keyspace to catch up, then continue from {@code next}
 */
public record Changes(List<Item> items, FeedCursor next, boolean hasMore, Optional<String> gap) {
    public Changes {
        items = List.copyOf(items);
    }
}
