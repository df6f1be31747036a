package org.example.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** Puts a value, and writes what a get returns to the file "value". */
public final class Put {

    private Put() {}

    public static void main(String[] arguments) throws IOException {
        try (AnnulusNode node = AnnulusConfig.in(Path.of("data"))
                .withAddress("127.0.0.1", freePort())
                .start()) {
            node.awaitServing(60);
            Keyspace cities = node.keyspace("default");
            byte[] key = "ada".getBytes(UTF_8);
            cities.put(key, "Lisbon".getBytes(UTF_8)).toCompletableFuture().join();
            Files.write(
                    Path.of("value"),
                    cities.get(key).toCompletableFuture().join().value().orElseThrow());
        }
    }

    private static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
