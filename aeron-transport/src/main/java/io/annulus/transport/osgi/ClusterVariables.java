package io.annulus.transport.osgi;

import io.annulus.support.config.History;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.TransportKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Refuses variables that would cut an existing node off from its cluster, because the node has run without them so far. */
final class ClusterVariables {

    private ClusterVariables() {}

    /** @throws IllegalArgumentException with the variable, the value in use and the fix */
    static void check(Values values, History history, Path defaultKeyFile) throws IOException {
        if (history.exists()) {
            checkName(values, history);
            checkKeyFile(values, history, defaultKeyFile);
        }
    }

    private static void checkName(Values values, History history) {
        Optional<String> former = values.shadowed(TransportKeys.CLUSTER_NAME)
                .filter(name ->
                        history.inUse(TransportKeys.CLUSTER_NAME).orElse(name).equals(name))
                .filter(name -> !name.equals(values.text(TransportKeys.CLUSTER_NAME)));
        if (former.isPresent()) {
            throw values.displacing(
                    TransportKeys.CLUSTER_NAME,
                    "this node belongs to the cluster '" + former.get() + "'",
                    "To rename the cluster, add the key cluster.name to the file on every node.");
        }
    }

    private static void checkKeyFile(Values values, History history, Path defaultKeyFile) throws IOException {
        Path wanted = values.get(TransportKeys.KEY_FILE).orElse(defaultKeyFile);
        Optional<Path> former = values.shadowed(TransportKeys.KEY_FILE)
                .map(text -> text.isEmpty() ? defaultKeyFile : Path.of(text))
                .filter(path -> history.inUse(TransportKeys.KEY_FILE)
                        .map(Path::of)
                        .orElse(path)
                        .equals(path))
                .filter(Files::isRegularFile);
        if (former.isPresent() && (!Files.isRegularFile(wanted) || Files.mismatch(former.get(), wanted) >= 0)) {
            throw values.displacing(
                    TransportKeys.KEY_FILE,
                    "this node uses the cluster key in " + former.get(),
                    "To use " + wanted + ", copy that key there, or add the key key.file to the file on every node.");
        }
    }
}
