package io.annulus.maps.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compares two objects field by field, whatever their {@code equals} says. The JDK's collections are compared by their elements, and its other
 * classes by {@code equals}. The objects must have no cycles. Thread-safe.
 */
final class SameFields {
    private final Map<Class<?>, List<Field>> fields = new ConcurrentHashMap<>();

    /** Says where a copy first differs from its original. It names fields and classes, but no value. */
    Optional<String> difference(Object original, Object copy) {
        return compare(original, copy).map(found -> "value" + found);
    }

    private Optional<String> compare(Object one, Object other) {
        if (one == other) {
            return Optional.empty();
        }
        if (hasOwnState(one)) {
            return Optional.of(" is a collection with fields of its own");
        }
        if (one instanceof Collection<?> elements && other instanceof Collection<?> others && isSameKind(one, other)) {
            return compareElements(elements, others);
        }
        if (one instanceof Map<?, ?> entries && other instanceof Map<?, ?> others) {
            return compareEntries(entries, others);
        }
        if (one == null || other == null || one.getClass() != other.getClass()) {
            return Optional.of(" is " + nameOf(one) + ", and would become " + nameOf(other));
        }
        if (one instanceof Optional<?> optional) {
            return compare(optional.orElse(null), ((Optional<?>) other).orElse(null));
        }
        if (one instanceof Object[] elements) {
            return compareElements(Arrays.asList(elements), Arrays.asList((Object[]) other));
        }
        if (one.getClass().isArray() || one instanceof Enum<?> || isOfJdk(one)) {
            return Objects.deepEquals(one, other) ? Optional.empty() : Optional.of(" would change");
        }
        return compareFields(one, other);
    }

    /** Only the elements of a collection are stored. */
    private static boolean hasOwnState(Object value) {
        return (value instanceof Collection || value instanceof Map)
                && !isOfJdk(value)
                && !Modifier.isAbstract(value.getClass().getSuperclass().getModifiers())
                && Arrays.stream(value.getClass().getDeclaredFields()).anyMatch(SameFields::isStored);
    }

    private static boolean isStored(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && !field.isSynthetic();
    }

    private static boolean isSameKind(Object one, Object other) {
        return one instanceof List == other instanceof List && one instanceof Set == other instanceof Set;
    }

    private Optional<String> compareElements(Collection<?> one, Collection<?> other) {
        if (one.size() != other.size()) {
            return Optional.of(" would have another size");
        }
        Iterator<?> others = other.iterator();
        for (Object element : one) {
            Optional<String> found = compare(element, others.next());
            if (found.isPresent()) {
                boolean isReordered = one instanceof Set && (one.equals(other) || haveSameElements(one, other));
                return found.filter(any -> !isReordered).map(text -> "[]" + text);
            }
        }
        return Optional.empty();
    }

    /** Only for a {@code HashSet} of elements without {@code equals}, whose order varies. */
    private boolean haveSameElements(Collection<?> one, Collection<?> other) {
        return one.stream()
                .allMatch(element ->
                        other.stream().anyMatch(copy -> compare(element, copy).isEmpty()));
    }

    private Optional<String> compareEntries(Map<?, ?> one, Map<?, ?> other) {
        if (!one.keySet().equals(other.keySet())) {
            return Optional.of(" would have other keys");
        }
        for (Map.Entry<?, ?> entry : one.entrySet()) {
            Optional<String> found = compare(entry.getValue(), other.get(entry.getKey()));
            if (found.isPresent()) {
                return found.map(text -> "[]" + text);
            }
        }
        return Optional.empty();
    }

    private Optional<String> compareFields(Object one, Object other) {
        for (Field field : fields.computeIfAbsent(one.getClass(), SameFields::storedFields)) {
            Optional<String> found = compare(valueOf(field, one), valueOf(field, other));
            if (found.isPresent()) {
                return found.map(text -> "." + field.getName() + text);
            }
        }
        return Optional.empty();
    }

    private static List<Field> storedFields(Class<?> type) {
        List<Field> stored = new ArrayList<>();
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (isStored(field)) {
                    field.setAccessible(true);
                    stored.add(field);
                }
            }
        }
        return stored;
    }

    private static Object valueOf(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible.", e);
        }
    }

    private static boolean isOfJdk(Object value) {
        return value.getClass().getName().startsWith("java.");
    }

    private static String nameOf(Object value) {
        return value == null ? "null" : "a " + value.getClass().getTypeName();
    }
}
