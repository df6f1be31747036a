package io.annulus.jcache;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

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

    private final Map<Class<?>, Boolean> types = new ConcurrentHashMap<>();
    private final Map<Object, Name> names = new ConcurrentHashMap<>();

    Optional<Name> find(Object key) {
        return types.getOrDefault(key.getClass(), false) ? Optional.ofNullable(names.get(key)) : Optional.empty();
    }

    void offer(Object key, Name name) {
        if (name.key().length <= MOST_KEY_BYTES && types.computeIfAbsent(key.getClass(), type -> isValue(type, 0))) {
            if (names.size() >= MOST_NAMES) {
                names.clear();
            }
            names.put(key, name);
        }
    }

    private static boolean isValue(Class<?> type, int depth) {
        return type.isPrimitive()
                || type.isEnum()
                || VALUES.contains(type)
                || type.isRecord()
                        && depth < MOST_DEPTH
                        && Stream.of(type.getDeclaredMethods()).noneMatch(KnownNames::isOwnEquals)
                        && Stream.of(type.getRecordComponents())
                                .map(RecordComponent::getType)
                                .allMatch(part -> isValue(part, depth + 1));
    }

    /** The compiler's is final. Under another, equal keys may differ in their bytes. */
    private static boolean isOwnEquals(Method method) {
        return method.getName().equals("equals") && !Modifier.isFinal(method.getModifiers());
    }
}
