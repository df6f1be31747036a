package io.annulus.itests.jcache;

import io.annulus.api.KeyspaceSettings;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts real nodes on the loopback address, with their data in the build directory. */
final class Nodes {
    static final String KEYSPACE = "jcache";

    private Nodes() {}

    static List<AnnulusNode> start(int count) {
        List<AnnulusNode> nodes = new ArrayList<>();
        try {
            List<DatagramSocket> sockets = new ArrayList<>();
            while (sockets.size() < count) {
                sockets.add(new DatagramSocket(0, InetAddress.getByName("127.0.0.1")));
            }
            String[] seeds = sockets.stream()
                    .map(socket -> "127.0.0.1:" + socket.getLocalPort())
                    .toArray(String[]::new);
            for (DatagramSocket socket : sockets) {
                int port = socket.getLocalPort();
                socket.close();
                nodes.add(AnnulusConfig.in(Files.createTempDirectory(Path.of("target"), "node"))
                        .withAddress("127.0.0.1", port)
                        .withSeeds(seeds)
                        .withKeyspaces(KeyspaceSettings.ofLinearizable(KEYSPACE, count))
                        .start());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        nodes.forEach(node -> node.awaitServing(60));
        nodes.forEach(node -> node.awaitMembersUp(count, 60));
        return nodes;
    }
}
