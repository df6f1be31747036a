package io.annulus.itests.karaf.upgrade;

import io.annulus.rig.process.NodeProgram;
import java.nio.file.Path;

/** A plain-Java node under a {@link Load}. It ends when its standard input closes, and so with the Karaf that started it. */
public final class LoadedPeer {
    private static final int START_SECONDS = 180;

    private LoadedPeer() {}

    /** The working directory is the folder of the ledgers, and the property {@code node} is the node's number from 1. */
    public static void main(String[] settings) {
        NodeProgram.run(settings, node -> {
            node.awaitMembersUp(Load.NODES, START_SECONDS);
            new Load(
                            Path.of("").toAbsolutePath(),
                            Integer.getInteger("node"),
                            BundleUpdateProof.PAUSE_MILLIS,
                            millis -> node.keyspace("default"),
                            millis -> node.keyspace(Load.LINEARIZABLE))
                    .start();
            return NodeProgram.commands(node);
        });
    }
}
