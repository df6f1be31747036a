package io.annulus.rig.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Finds ports on the loopback address. They lie below the ephemeral ports, which any socket could take while a node is down. Any thread. */
public final class Ports {

    public static final String HOST = "127.0.0.1";

    private static final int FIRST = 12_000;
    private static final int COUNT = 20_000;

    /** Shared by the whole JVM, because a port that was handed out looks free until its node starts. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private Ports() {}

    /** A port that is free for both TCP and UDP. */
    public static int free() {
        return IntStream.generate(() -> FIRST + NEXT.getAndIncrement() % COUNT)
                .limit(COUNT)
                .filter(Ports::isFree)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "No port from " + FIRST + " to " + (FIRST + COUNT - 1) + " is free."));
    }

    private static boolean isFree(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getByName(HOST)).close();
            new DatagramSocket(port, InetAddress.getByName(HOST)).close();
            return true;
        } catch (BindException taken) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
