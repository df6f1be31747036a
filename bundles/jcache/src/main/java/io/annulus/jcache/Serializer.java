package io.annulus.jcache;

import io.annulus.api.map.Codecs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.cache.CacheException;

/**
 * Converts keys and values to bytes. Strings, byte arrays, integers and longs have a tag and a plain form. Everything else uses Java serialization,
 * and only for allowed classes, which is checked in both directions. Any thread.
 */
final class Serializer {
    private static final String VALUE_TYPES = "java.lang.*;java.math.*;java.time.*;java.util.*";

    private static final byte STRING = 's';
    private static final byte BYTES = 'b';
    private static final byte INT = 'i';
    private static final byte LONG = 'l';
    private static final byte JAVA = 'j';

    private final ClassLoader loader;
    private final ObjectInputFilter patterns;
    private final List<Class<?>> declared;

    /** @param declared the configured types, which are allowed with their superclasses */
    Serializer(ClassLoader loader, String allowed, List<Class<?>> declared) {
        this.loader = loader;
        this.patterns = ObjectInputFilter.Config.createFilter(allowed.replaceAll("[\\s,]+", ";") + ";" + VALUE_TYPES);
        this.declared = declared;
    }

    byte[] encode(Object value) {
        if (value instanceof String text && StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            return tagged(STRING, Codecs.STRING.encode(text));
        }
        if (value instanceof byte[] bytes) {
            return tagged(BYTES, bytes);
        }
        if (value instanceof Integer || value instanceof Long) {
            return tagged(value instanceof Long ? LONG : INT, Codecs.STRING.encode(value.toString()));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(JAVA);
        try (ObjectOutputStream out = new Output(bytes)) {
            out.writeObject(value);
        } catch (IOException e) {
            throw new CacheException("A " + value.getClass().getName() + " cannot be serialized: " + e, e);
        }
        return bytes.toByteArray();
    }

    Object decode(byte[] bytes) {
        byte[] rest = Arrays.copyOfRange(bytes, 1, bytes.length);
        return switch (bytes[0]) {
            case STRING -> Codecs.STRING.decode(rest);
            case BYTES -> rest;
            case INT -> Codecs.INT.decode(rest);
            case LONG -> Codecs.LONG.decode(rest);
            default -> deserialize(rest);
        };
    }

    private Object deserialize(byte[] bytes) {
        try (ObjectInputStream in = new Input(new ByteArrayInputStream(bytes))) {
            // Hash tables have up to eight slots for each element.
            ObjectInputFilter own = ObjectInputFilter.merge(
                    info -> info.arrayLength() > 16 + 8L * bytes.length
                            ? ObjectInputFilter.Status.REJECTED
                            : ObjectInputFilter.Status.UNDECIDED,
                    patterns);
            in.setObjectInputFilter(ObjectInputFilter.merge(own, in.getObjectInputFilter()));
            return in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new CacheException(
                    "A stored object cannot be deserialized. Check the cache manager's class loader, and the limits in "
                            + AnnulusCachingProvider.ALLOW + " and jdk.serialFilter. Cause: " + e,
                    e);
        }
    }

    private void requireAllowed(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        ObjectInputFilter.Status status = patterns.checkInput(new ClassOnly(element));
        boolean isKnown = element.isPrimitive() || declared.stream().anyMatch(element::isAssignableFrom);
        if (status == ObjectInputFilter.Status.REJECTED || status == ObjectInputFilter.Status.UNDECIDED && !isKnown) {
            throw new CacheException(element.getName() + " is not allowed. Add it to the property "
                    + AnnulusCachingProvider.ALLOW + " on every node.");
        }
    }

    private static byte[] tagged(byte tag, byte[] bytes) {
        return ByteBuffer.allocate(1 + bytes.length).put(tag).put(bytes).array();
    }

    private record ClassOnly(Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements ObjectInputFilter.FilterInfo {
        ClassOnly(Class<?> serialClass) {
            this(serialClass, -1, 0, 0, 0);
        }
    }

    private final class Output extends ObjectOutputStream {
        private final Map<Object, Object> values = new HashMap<>();

        Output(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        /** Equal keys must give equal bytes, whether or not their strings and numbers are the same instances. */
        @Override
        protected Object replaceObject(Object object) {
            boolean isValue = object instanceof String
                    || object instanceof Boolean
                    || object instanceof Character
                    || object instanceof Number
                            && object.getClass().getPackageName().equals("java.lang");
            return isValue ? values.computeIfAbsent(object, Function.identity()) : object;
        }

        @Override
        protected void annotateClass(Class<?> type) throws IOException {
            requireAllowed(type);
        }

        @Override
        protected void annotateProxyClass(Class<?> type) throws IOException {
            throw new CacheException("Dynamic proxies cannot be cached. Cache the object behind the proxy.");
        }
    }

    private final class Input extends ObjectInputStream {
        Input(InputStream in) throws IOException {
            super(in);
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
            Class<?> type = load(description);
            requireAllowed(type);
            return type;
        }

        @Override
        protected Class<?> resolveProxyClass(String[] interfaces) throws IOException {
            throw new CacheException("Dynamic proxies cannot be cached. Cache the object behind the proxy.");
        }

        /** No class is initialized before it is checked. */
        private Class<?> load(ObjectStreamClass description) throws IOException, ClassNotFoundException {
            Optional<Class<?>> configured = declared.stream()
                    .filter(type -> type.getName().equals(description.getName()))
                    .findAny();
            try {
                return configured.isPresent() ? configured.get() : Class.forName(description.getName(), false, loader);
            } catch (ClassNotFoundException primitiveOrUnknown) {
                return super.resolveClass(description);
            }
        }
    }
}
