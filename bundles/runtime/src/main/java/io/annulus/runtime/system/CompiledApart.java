package io.annulus.runtime.system;

import io.annulus.spi.text.EscapedLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Methods that HotSpot is to compile apart from their callers. It compiles each method that is hot together with all that it
 * calls, so that a chain of hot methods is compiled as many times as it is long, and a young process has a processor busy with that
 * for seconds. Cassandra names such methods in flags of its JVM; a bundle has no flags to set, and adds a directive to the
 * compiler instead (JEP 165). For one method a single directive counts, and flags about inlining count only without any: where
 * somebody else directs the compiler, nothing is added.
 */
public final class CompiledApart {

    /** Names of methods, one a line, as {@code package/Class.method}. */
    public static final String LIST = "compiled-apart.txt";

    /** System property that turns the directive off with any value other than {@code true}. */
    public static final String SWITCH = "annulus.jit.directive";

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(CompiledApart.class));
    private static final String COMMANDS = "com.sun.management:type=DiagnosticCommand";

    /** Stands before the callers of a directive that the compiler has; its own default is one. */
    private static final String DIRECTIVE = "matching: ";

    /** Flags that direct the compiler. */
    private static final List<String> FLAGS = List.of("-XX:CompileCommand", "-XX:CompilerDirectives");

    /** Large parts of the JDK, which it compiles on their own anyway. The code of Annulus and its libraries calls them. */
    private static final List<String> JDK = List.of(
            "java/lang/String.getBytes",
            "java/util/HashMap.*",
            "java/util/TreeMap.*",
            "java/util/concurrent/CompletableFuture.*",
            "java/util/concurrent/Concurrent*.*",
            "java/util/concurrent/ThreadPoolExecutor.*",
            "java/util/concurrent/atomic/LongAdder.add",
            "java/util/concurrent/locks/*.*",
            "java/util/stream/*.*",
            "java/util/zip/CRC32C.update",
            "javax/crypto/*.*",
            "sun/nio/ch/*.*");

    /** What other code calls and does not inline, such as a map or a selector of the JDK that is given a function. */
    private static final List<String> INTERNALS = List.of(
            "io/annulus/replication/*.*",
            "io/annulus/ring/*.*",
            "io/annulus/runtime/*.*",
            "io/annulus/storage/*.*",
            "io/annulus/support/*.*",
            "io/annulus/transport/*.*",
            "io/annulus/versioning/*.*");

    private CompiledApart() {}

    /**
     * Tells the compiler, unless {@link #SWITCH} is off or it was told in this process or by others; nothing but speed depends on it, so a JVM that takes no directives is
     * no error. Any thread.
     */
    public static synchronized void tell() {
        if (!Boolean.parseBoolean(System.getProperty(SWITCH, "true"))) {
            return;
        }
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            ObjectName commands = new ObjectName(COMMANDS);
            Object known = server.invoke(commands, "compilerDirectivesPrint", new Object[0], new String[0]);
            boolean isDirected = String.valueOf(known).split(DIRECTIVE, -1).length > 2
                    || ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                            .anyMatch(flag -> FLAGS.stream().anyMatch(flag::startsWith));
            if (!isDirected) {
                add(server, commands);
            }
        } catch (JMException | IOException | RuntimeException e) {
            LOG.debug("This JVM does not accept compiler directives, so warm-up takes longer.", e);
        }
    }

    private static void add(MBeanServer server, ObjectName commands) throws JMException, IOException {
        Path file = Files.createTempFile("annulus-", ".json");
        try {
            Files.writeString(file, directive());
            Object[] arguments = {new String[] {file.toString()}};
            LOG.debug(
                    "Added the compiler directive: {}",
                    server.invoke(
                            commands, "compilerDirectivesAdd", arguments, new String[] {String[].class.getName()}));
        } finally {
            Files.delete(file);
        }
    }

    /** The first directive that matches counts, so the host's code inlines the JDK as it would without Annulus. */
    private static String directive() {
        return "[{match: [\"io/annulus/*.*\"], c2: {inline: [" + never(methods()) + ", " + never(JDK)
                + "]}}, {match: [\"*.*\"], c2: {inline: [" + never(INTERNALS) + "]}}]";
    }

    private static String never(List<String> patterns) {
        return "\"-" + String.join("\", \"-", patterns) + "\"";
    }

    /** The names in the list. */
    public static List<String> methods() {
        try (InputStream in = CompiledApart.class.getResourceAsStream(LIST)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the resource " + LIST + ".", e);
        }
    }
}
