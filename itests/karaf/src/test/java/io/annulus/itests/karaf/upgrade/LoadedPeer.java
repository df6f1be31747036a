package io.annulus.itests.karaf.upgrade;

import io.annulus.api.cluster.Endpoint;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.nio.file.Path;

/** A plain-Java node under a {@link Load}. It ends when its standard input closes, and so with the Karaf that started it. */
public final class LoadedPeer {
    private static final int START_SECONDS = 180;

    private LoadedPeer() {}

    /** Arguments: the folder of the ledgers, the node's number from 1, the seeds, the load's pause in milliseconds. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        int number = Integer.parseInt(arguments[1]);
        String[] seeds = arguments[2].split(",");
        Endpoint own = Endpoint.parse(seeds[number - 1]);
        try (AnnulusNode node = AnnulusConfig.in(folder.resolve("node" + number))
                .withAddress(own.host(), own.port())
                .withSeeds(seeds)
                .with("reserve.bytes", "64MB")
                .with("annulus.keyspace-jcache/mode", "linearizable")
                .with("annulus.keyspace-" + Load.LINEARIZABLE + "/mode", "linearizable")
                .start()) {
            node.awaitServing(START_SECONDS);
            node.awaitMembersUp(seeds.length, START_SECONDS);
            Load load = new Load(
                    folder,
                    number,
                    Long.parseLong(arguments[3]),
                    millis -> node.keyspace("default"),
                    millis -> node.keyspace(Load.LINEARIZABLE));
            load.start();
            System.in.readAllBytes();
            load.stop();
        }
    }
}
