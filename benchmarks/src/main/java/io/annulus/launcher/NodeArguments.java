package io.annulus.launcher;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.rig.options.Options;
import java.util.Arrays;
import java.util.List;

/** Reads the command line of a node. */
final class NodeArguments {

    static final String USAGE =
            "usage: NodeMain --data DIRECTORY [--name NAME] [--host 127.0.0.1] [--port 7800] [--rack rack1]"
                    + " [--weight 1] [--seeds HOST:PORT,HOST:PORT] [--key FILE]\n"
                    + "commands: put KEY VALUE [W] | get KEY [R] | delete KEY | endpoints KEY | status | quit";

    private NodeArguments() {}

    /** The node that the command line describes, with the default keyspaces. */
    static AnnulusConfig parse(String[] arguments) {
        Options given = Options.parseOverriding(USAGE, List.of(arguments));
        Endpoint endpoint =
                new Endpoint(given.text("--host").orElse("127.0.0.1"), given.number("--port", 7800, 0, 65_535));
        AnnulusConfig config = AnnulusConfig.of(new NodeSettings(
                given.text("--name").map(NodeId::new).orElse(AnnulusConfig.nameOf(endpoint)),
                endpoint,
                given.text("--rack").orElse("rack1"),
                given.number("--weight", 1, 0, Integer.MAX_VALUE),
                seeds(given.text("--seeds").orElse("")),
                given.requiredPath("--data")));
        return given.path("--key").map(config::withClusterKey).orElse(config);
    }

    private static List<Endpoint> seeds(String text) {
        return text.isBlank()
                ? List.of()
                : Arrays.stream(text.split(",")).map(Endpoint::parse).toList();
    }
}
