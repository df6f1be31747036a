package io.annulus.runtime.system;

import java.util.List;

/** The modules of the JDK that every node needs. Without them the first write would fail like a broken disk. */
public final class RequiredModules {
    private static final List<String> NAMES = List.of("java.management", "java.naming", "jdk.unsupported");

    private RequiredModules() {}

    /**
     * Call this before any code that links to the modules.
     *
     * @throws IllegalStateException naming all that are missing
     */
    public static void check() {
        List<String> missing = NAMES.stream()
                .filter(name -> ModuleLayer.boot().findModule(name).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException("This JVM has not loaded the modules " + missing
                    + ", which Annulus needs. Add them to the runtime, or start it with --add-modules="
                    + String.join(",", missing) + ".");
        }
    }
}
