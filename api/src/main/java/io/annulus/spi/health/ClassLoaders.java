package io.annulus.spi.health;

import java.util.function.Supplier;

/** Runs a consumer's code with the class loader that defined it as the context class loader. Any thread. */
public final class ClassLoaders {
    private ClassLoaders() {}

    /** @param code a consumer's callback or codec */
    public static void runAs(Object code, Runnable task) {
        callWith(code.getClass().getClassLoader(), () -> {
            task.run();
            return code;
        });
    }

    public static <T> T callWith(ClassLoader loader, Supplier<T> task) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return task.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
