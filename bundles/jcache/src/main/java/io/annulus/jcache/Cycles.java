package io.annulus.jcache;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import javax.cache.CacheException;

/** Refuses a record that contains itself, because a stream would return it with null in that place. One instance serves one stream. */
final class Cycles {
    /** Whether the walk has left each object that it has entered. */
    private final Map<Object, Boolean> isLeft = new IdentityHashMap<>();

    /** Follows records, arrays and the JDK's containers. A library's collection might load its elements. */
    void refuse(Object object) throws IOException {
        Boolean known = isLeft.putIfAbsent(object, false);
        if (known == null) {
            for (Object part : partsOf(object)) {
                refuse(part);
            }
            isLeft.put(object, true);
        } else if (!known && object instanceof Record) {
            throw new CacheException("A " + object.getClass().getName()
                    + " cannot be cached, because it contains itself. Use a Serializable class instead of the record.");
        }
    }

    private static Collection<?> partsOf(Object object) throws IOException {
        if (Surrogate.replace(object) instanceof Surrogate surrogate) {
            return Arrays.asList(surrogate.parts());
        } else if (object instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (object instanceof Map<?, ?> map && Classes.isOfJdk(map.getClass())) {
            return List.of(map.keySet(), map.values());
        }
        return object instanceof Collection<?> elements && Classes.isOfJdk(elements.getClass()) ? elements : List.of();
    }
}
