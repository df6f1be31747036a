package io.annulus.api.bulk;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One page of an iteration. It may be empty although more follows.
 *
 * @param items at most 1,024, and about 1 MiB for each replica that was read
 * @param next where to continue; empty at the end
 * @param <T> the kind of item
 */
public record Chunk<T>(List<T> items, Optional<Cursor> next) {
    public Chunk {
        items = List.copyOf(items);
        Objects.requireNonNull(next, "next");
    }
}
