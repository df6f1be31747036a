package io.annulus.jcache;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/** Remembers the names of small keys that cannot change, because serializing and digesting an object costs more than a near cache's hit. Any thread. */
final class KnownNames {

    private static final int MOST_NAMES = 4_096;
    private static final int MOST_KEY_BYTES = 1_024;
    private static final int MOST_DEPTH = 4;

    private static final Set<Class<?>> VALUES = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            UUID.class,
            Instant.class,
            Duration.class,
            LocalDate.class,
            LocalDateTime.class);

    private record Known(Object key, Name name) {}

    /** For each class, what tells whether two equal instances have the same bytes; empty if they can change. */
    private final Map<Class<?>, Optional<BiPredicate<Object, Object>>> types = new ConcurrentHashMap<>();

    private final Map<Object, Known> names = new ConcurrentHashMap<>();

    Optional<Name> find(Object key) {
        return types.getOrDefault(key.getClass(), Optional.empty())
                .flatMap(isSame -> Optional.ofNullable(names.get(key))
                        .filter(known -> known.key().getClass() == key.getClass() && isSame.test(known.key(), key)))
                .map(Known::name);
    }

    void offer(Object key, Name name) {
        if (name.key().length <= MOST_KEY_BYTES
                && types.computeIfAbsent(key.getClass(), type -> comparison(type, 0))
                        .isPresent()) {
            if (names.size() >= MOST_NAMES) {
                names.clear();
            }
            names.put(key, new Known(key, name));
        }
    }

    /** Records are compared by their fields, because a record may define an equality under which keys with other bytes are equal. */
    private static Optional<BiPredicate<Object, Object>> comparison(Class<?> type, int depth) {
        if (type.isPrimitive() || type.isEnum() || VALUES.contains(type)) {
            return Optional.of(Objects::equals);
        }
        if (!type.isRecord() || depth == MOST_DEPTH) {
            return Optional.empty();
        }
        BiPredicate<Object, Object> all = (one, other) -> one != null && other != null;
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                Optional<BiPredicate<Object, Object>> part = comparison(field.getType(), depth + 1);
                if (part.isEmpty() || !field.trySetAccessible()) {
                    return Optional.empty();
                }
                all = all.and((one, other) -> part.get().test(read(field, one), read(field, other)));
            }
        }
        BiPredicate<Object, Object> isIdentical = (one, other) -> one == other;
        return Optional.of(isIdentical.or(all));
    }

    private static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("The accessible field " + field + " cannot be read.", e);
        }
    }
}
