package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KnownNamesTest {

    private static final Name NAME = Name.digested(Name.CANONICAL, new byte[32], new byte[10]);

    private final KnownNames known = new KnownNames();

    record Id(String shop, long number, TimeUnit unit) {}

    record Holder<T>(T content) {}

    record Label(int number, Caseless text) {}

    record Chain(Chain next) {}

    record Caseless(String text) {
        @Override
        public final boolean equals(Object other) {
            return other instanceof Caseless that && text.equalsIgnoreCase(that.text);
        }

        @Override
        public int hashCode() {
            return text.length();
        }
    }

    @Test
    void anEqualImmutableKeyFindsTheName() {
        known.offer(new Id("tea", 1, TimeUnit.DAYS), NAME);
        known.offer(new UUID(1, 2), NAME);

        assertEquals(Optional.of(NAME), known.find(new Id("tea", 1, TimeUnit.DAYS)));
        assertEquals(Optional.of(NAME), known.find(new UUID(1, 2)));
        assertEquals(Optional.empty(), known.find(new Id("tea", 2, TimeUnit.DAYS)));
    }

    @Test
    void keysThatOnlyTheirOwnEqualsConfusesKeepTheirNames() {
        known.offer(new Caseless("a"), NAME);
        known.offer(new Label(1, new Caseless("a")), NAME);

        assertEquals(Optional.empty(), known.find(new Caseless("A")));
        assertEquals(Optional.empty(), known.find(new Label(1, new Caseless("A"))));
        assertEquals(Optional.of(NAME), known.find(new Label(1, new Caseless("a"))));
    }

    @Test
    void aKeyThatMayChangeIsNotRemembered() {
        for (Object key : List.of(new Date(1), new Holder<>(new ArrayList<>()), new Chain(null))) {
            known.offer(key, NAME);

            assertEquals(Optional.empty(), known.find(key), key.toString());
        }
    }

    @Test
    void oldNamesMakeRoom() {
        for (int i = 0; i < 10_000; i++) {
            known.offer(new UUID(0, i), NAME);
        }

        assertEquals(Optional.empty(), known.find(new UUID(0, 0)));
        assertEquals(Optional.of(NAME), known.find(new UUID(0, 9_999)));
    }
}
