package io.annulus.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;

/**
 * The JVM as the rewritten libraries see it. Each method replaces the JDK method of the same name and keeps its contract for
 * absent values, including {@code null}. The class is copied as a single file, so it must have no nested classes. Thread-safe.
 */
public final class LibraryHost {

    /** Optional resource in the package of this class, with the properties that the libraries are configured with. */
    static final String SETTINGS_FILE = "library.properties";

    /** Prefixes of the system properties that describe the platform. All others are hidden from the libraries. */
    private static final List<String> PLATFORM = List.of(
            "java.", "jdk.", "sun.", "com.ibm.", "os.", "user.", "file.separator", "line.separator", "path.separator");

    private static final Properties SETTINGS = readSettings();

    private LibraryHost() {}

    private static Properties readSettings() {
        Properties settings = new Properties();
        try (InputStream in = LibraryHost.class.getResourceAsStream(SETTINGS_FILE)) {
            if (in != null) {
                settings.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the resource " + SETTINGS_FILE + ".", e);
        }
        return settings;
    }

    public static String getProperty(String key) {
        for (String prefix : PLATFORM) {
            if (key.startsWith(prefix)) {
                return System.getProperty(key);
            }
        }
        return SETTINGS.getProperty(key);
    }

    public static String getProperty(String key, String fallback) {
        String value = getProperty(key);
        return value == null ? fallback : value;
    }

    /** Returns a copy, so changes to it have no effect. */
    public static Properties getProperties() {
        return (Properties) SETTINGS.clone();
    }

    /** Ignores the new value. */
    public static String setProperty(String key, String value) {
        return getProperty(key);
    }

    public static boolean getBoolean(String key) {
        return Boolean.parseBoolean(getProperty(key));
    }

    public static Integer getInteger(String key, int fallback) {
        return getInteger(key, Integer.valueOf(fallback));
    }

    public static Integer getInteger(String key, Integer fallback) {
        String value = getProperty(key);
        return value == null ? fallback : Integer.decode(value);
    }

    public static Long getLong(String key, long fallback) {
        return getLong(key, Long.valueOf(fallback));
    }

    public static Long getLong(String key, Long fallback) {
        String value = getProperty(key);
        return value == null ? fallback : Long.decode(value);
    }

    /** Ignores the hook. A node releases its resources when it closes, and a hook would pin the bundle's class loader. */
    public static void addShutdownHook(Runtime runtime, Thread hook) {}

    /** Also finds JDK-internal classes, which the class loader of a bundle cannot load without boot delegation. */
    public static Class<?> forName(String name) throws ClassNotFoundException {
        return Class.forName(name, true, loaderOf(name, LibraryHost.class.getClassLoader()));
    }

    public static Class<?> loadClass(ClassLoader loader, String name) throws ClassNotFoundException {
        return loaderOf(name, loader).loadClass(name);
    }

    private static ClassLoader loaderOf(String className, ClassLoader usual) {
        boolean internal = className.startsWith("sun.") || className.startsWith("jdk.");
        return internal ? ClassLoader.getPlatformClassLoader() : usual;
    }

    /** Uses the libraries' class loader instead of the context class loader, which belongs to the host. */
    public static <S> ServiceLoader<S> load(Class<S> service) {
        return ServiceLoader.load(service, LibraryHost.class.getClassLoader());
    }

    public static <S> ServiceLoader<S> load(Class<S> service, ClassLoader ignored) {
        return load(service);
    }
}
