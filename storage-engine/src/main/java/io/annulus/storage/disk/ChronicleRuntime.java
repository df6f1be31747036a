package io.annulus.storage.disk;

import io.annulus.spi.text.EscapedLog;
import io.annulus.storage.StorageOpenException;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import net.openhft.chronicle.core.onoes.ExceptionHandler;
import net.openhft.posix.PosixAPI;
import org.slf4j.Logger;

/** Prepares the private copy of Chronicle, which takes its settings from the resource {@code library.properties}. Thread-safe. */
final class ChronicleRuntime {

    private ChronicleRuntime() {}

    /** Fails when the JVM keeps closed what Chronicle reaches into. */
    static void requireOpen() {
        requireOpen("java.lang");
        requireOpen("java.lang.reflect");
        requireOpen("sun.nio.ch");
    }

    /** Initializes its core classes, on a thread where no reader waits for it. */
    static synchronized void prepare() {
        // The native library for system calls is not shipped. Files are synced through channels.
        PosixAPI.useNoOpPosixApi();
        // Chronicle's messages contain paths. Its reports of calls that took a millisecond are of no use to an
        // operator.
        Jvm.setExceptionHandlers(escaped(Logger::error), escaped(Logger::warn), null, null);
        BackgroundResourceReleaser.releasePendingResources();
        Bytes.allocateElasticOnHeap().append(1).releaseLast();
    }

    /** Releases what closed queues still hold mapped. */
    static void releaseMappings() {
        BackgroundResourceReleaser.releasePendingResources();
    }

    private static ExceptionHandler escaped(ExceptionHandler handler) {
        return (logger, message, cause) -> handler.on(EscapedLog.of(Logger.class, logger), message, cause);
    }

    private static void requireOpen(String packageName) {
        Module base = Object.class.getModule();
        if (!base.isOpen(packageName, ChronicleRuntime.class.getModule())
                && !(packageName.startsWith("sun.")
                        && base.isExported(packageName, ChronicleRuntime.class.getModule()))) {
            throw new StorageOpenException("The commit log needs access to the package " + packageName
                    + " of java.base. Start the JVM with --add-opens=java.base/" + packageName + "=ALL-UNNAMED.");
        }
    }
}
