package io.annulus.jcache;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.cache.CacheException;

/**
 * Finds the names of keys. Any thread.
 *
 * <p>Stored format 8 names an object by its serialized bytes, which equal keys need not share. So before a node first uses a canonical name,
 * it surveys the cache for such former names, and later moves each entry before the first operation on its key.
 */
final class Names {
    /** The survey moves further entries at once. */
    private static final int MOST_REMEMBERED = 100_000;

    private static final Name SURVEY = new Name(ByteBuffer.wrap(new byte[] {Name.SURVEY}), new byte[] {Name.SURVEY});
    private static final byte NONE_LEFT = 0;
    private static final byte MOVING = 1;

    private final CacheStore store;
    private final Turns turns;
    private final Serializer serializer;
    private final KnownNames known = new KnownNames();
    private final Map<ByteBuffer, List<Name>> former = new ConcurrentHashMap<>();

    /** Set by the caller that surveyed, read by all. */
    private volatile boolean isSurveyed;

    Names(CacheStore store, Turns turns, Serializer serializer) {
        this.store = store;
        this.turns = turns;
        this.serializer = serializer;
    }

    static void destroy(CacheStore store) {
        Turns turns = new Turns(store);
        sweep(store, () -> store.clear(turns::discard));
        if (store.read(SURVEY).version() != 0) {
            store.delete(SURVEY);
        }
    }

    /** Runs a pass over all entries, and again if it may have missed one because that moved. */
    static void sweep(CacheStore store, Runnable pass) {
        try {
            pass.run();
            if (says(store.read(SURVEY), MOVING)) {
                pass.run();
            }
        } finally {
            store.near().ifPresent(NearCache::invalidateAll);
        }
    }

    /** @throws CacheException if equal keys might get different names */
    Name of(Object key) {
        Name name = known.find(Objects.requireNonNull(key, "key")).orElseGet(() -> compute(key));
        if (name.id().get(0) != Name.CANONICAL) {
            return name;
        }
        if (!isSurveyed) {
            survey();
        }
        if (former.containsKey(name.id())) {
            move(name);
        }
        return name;
    }

    private Name compute(Object key) {
        byte[] bytes = serializer.encode(key);
        if (!Serializer.isObject(bytes)) {
            return store.nameOf(bytes);
        }
        Name name = canonical(key, bytes);
        known.offer(key, name);
        return name;
    }

    private Name canonical(Object key, byte[] bytes) {
        return Name.digested(Name.CANONICAL, CanonicalForm.digestOf(key), bytes);
    }

    private void survey() {
        try (Turn turn = turns.enter(SURVEY)) {
            if (!isSurveyed && !store.hasOwnKeyspace() && !says(turn.read(), NONE_LEFT)) {
                note(turn, MOVING);
                former.clear();
                if (store.pages().mapToInt(this::remember).sum() == 0) {
                    note(turn, NONE_LEFT);
                }
            }
            isSurveyed = true;
        }
    }

    /** The write fails only if another node has just noted its own survey. */
    private static void note(Turn turn, byte state) {
        turn.write(turn.read().with(Optional.of(new byte[] {state}), Stored.NEVER));
    }

    private static boolean says(Stored survey, byte state) {
        return survey.value().filter(value -> value[0] == state).isPresent();
    }

    private int remember(List<Stored> page) {
        List<Name> found =
                page.stream().map(Stored::name).filter(Name::isFormer).toList();
        found.forEach(old -> successorOf(old).ifPresent(name -> {
            former.merge(
                    name.id(),
                    List.of(new Name(old.id(), old.id().array())),
                    (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
            if (former.size() > MOST_REMEMBERED) {
                move(name);
            }
        }));
        return found.size();
    }

    /** Empty for a key that no caller on this node can use. */
    private Optional<Name> successorOf(Name old) {
        try {
            return serializer.decode(old.key()).map(key -> canonical(key, old.key()));
        } catch (CacheException refused) {
            return Optional.empty();
        }
    }

    /** The hold keeps a slow node from bringing back a value that another has moved and then removed. */
    private void move(Name name) {
        try (Turn turn = turns.enter(name)) {
            List<Name> olds = former.getOrDefault(name.id(), List.of());
            if (olds.stream().anyMatch(old -> store.read(old).version() != 0)) {
                Stored present = turn.take(Guard.Use.READING);
                Hold hold = turn.hold().orElseThrow();
                Stored newest = store.readNewest(olds).orElseThrow();
                Stored moved = present.with(newest.value(), newest.expiryMillis());
                if (present.value().isEmpty() && store.fits(moved.with(Guard.NONE)) && !hold.update(moved)) {
                    throw hold.lost();
                }
                olds.forEach(store::delete);
            }
            former.remove(name.id());
        }
    }
}
