package io.annulus.exam;

import io.annulus.exam.agent.LoopbackRmi;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * The RMI sockets of the tests' JVM. Pax Exam asks its registry for a starting Karaf in a loop, without a pause and until its timeout, whatever
 * has become of that Karaf. These sockets add the pause, and fail every call once the boot has failed. Thread-safe.
 */
final class WatchedRmi extends LoopbackRmi {

    private static final long PAUSE_NANOS = 5_000_000;

    /** Written by the thread that starts Karaf, and read by every caller. */
    private volatile Optional<Path> karaf = Optional.empty();

    /** Installs these sockets, unless the tests have their own: a JVM has only one factory. */
    static void install() {
        try {
            if (getSocketFactory() == null) {
                setSocketFactory(new WatchedRmi());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Watches the boot of this Karaf instead of the previous one. */
    static void watch(Path home) {
        if (getSocketFactory() instanceof WatchedRmi sockets) {
            sockets.karaf = Optional.of(home);
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        checkBoot();
        return new Socket(host, port) {
            @Override
            public InputStream getInputStream() throws IOException {
                return watched(super.getInputStream());
            }

            @Override
            public OutputStream getOutputStream() throws IOException {
                return paced(super.getOutputStream());
            }
        };
    }

    private InputStream watched(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                try {
                    return super.read(bytes, offset, length);
                } finally {
                    // A failed boot stops Karaf, so it is the cause of whatever the call returns.
                    checkBoot();
                }
            }
        };
    }

    private static OutputStream paced(OutputStream out) {
        return new BufferedOutputStream(out) {
            @Override
            public void flush() throws IOException {
                super.flush();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        };
    }

    private void checkBoot() {
        karaf.ifPresent(BootFailure::check);
    }
}
