package io.annulus.maps;

import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An iterator over a view of a map. Not thread-safe.
 *
 * @param <S> a stored key or entry
 * @param <T> what the view shows of it
 */
final class MapIterator<S, T> implements Iterator<T> {
    private final Pages<S> pages;
    private final Function<S, T> form;
    private final Consumer<S> removal;
    private Iterator<S> page = Collections.emptyIterator();
    private Optional<S> last = Optional.empty();

    MapIterator(Pages<S> pages, Function<S, T> form, Consumer<S> removal) {
        this.pages = pages;
        this.form = form;
        this.removal = removal;
    }

    @Override
    public boolean hasNext() {
        return page.hasNext() || pages.hasNext();
    }

    @Override
    public T next() {
        if (!page.hasNext()) {
            page = pages.next().iterator();
        }
        last = Optional.of(page.next());
        return form.apply(last.get());
    }

    @Override
    public void remove() {
        removal.accept(last.orElseThrow(() -> new IllegalStateException("Call next before each remove.")));
        last = Optional.empty();
    }
}
