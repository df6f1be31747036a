package io.annulus.maps;

import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.internal.task.Blocking;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The pages of one iteration that are not empty. It blocks for each, and is not thread-safe. */
final class Pages<T> implements Iterator<List<T>> {
    private final Function<Cursor, CompletionStage<Chunk<T>>> read;
    private Optional<Cursor> cursor = Optional.of(Cursor.start());
    private List<T> page = List.of();

    Pages(Function<Cursor, CompletionStage<Chunk<T>>> read) {
        this.read = read;
    }

    static <T> Iterable<List<T>> of(Function<Cursor, CompletionStage<Chunk<T>>> read) {
        return () -> new Pages<>(read);
    }

    @Override
    public boolean hasNext() {
        while (page.isEmpty() && cursor.isPresent()) {
            Chunk<T> chunk = Blocking.await(read.apply(cursor.get()));
            page = chunk.items();
            cursor = chunk.next();
        }
        return !page.isEmpty();
    }

    @Override
    public List<T> next() {
        if (!hasNext()) {
            throw new NoSuchElementException("The iteration has ended.");
        }
        List<T> next = page;
        page = List.of();
        return next;
    }
}
