package io.annulus.itests.karaf;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;
import java.util.concurrent.locks.LockSupport;

/** Pax Exam asks its RMI registry for a starting Karaf in a loop without a pause, which takes a whole core. These sockets add the pause. */
final class PacedRmi extends RMISocketFactory {

    private static final long PAUSE_NANOS = 5_000_000;

    static void install() {
        try {
            if (getSocketFactory() == null) {
                setSocketFactory(new PacedRmi());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return new Socket(host, port) {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new BufferedOutputStream(super.getOutputStream()) {
                    @Override
                    public void flush() throws IOException {
                        super.flush();
                        LockSupport.parkNanos(PAUSE_NANOS);
                    }
                };
            }
        };
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return getDefaultSocketFactory().createServerSocket(port);
    }
}
