package io.annulus.api.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The identity of this node, from the configuration {@code annulus.node}. There is one such service per node.
 *
 * @param node its name
 * @param endpoint its address
 * @param rack its failure domain; {@code zone/rack} also names a zone
 * @param weight its share of the arcs relative to other members, 1 to 1000; with 0 it serves clients and owns no data
 * @param seeds the cluster's initial members including this node, each written exactly as its own endpoint. A node that joins later lists
 *     any members, or a host name that resolves to several. Empty for a single-node cluster
 * @param dataDirectory the absolute path of all the node's data
 */
public record NodeSettings(
        NodeId node, Endpoint endpoint, String rack, int weight, List<Endpoint> seeds, Path dataDirectory) {

    public NodeSettings {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(endpoint, "endpoint");
        Objects.requireNonNull(rack, "rack");
        if (rack.isBlank() || rack.length() > 63) {
            throw new IllegalArgumentException("Rack '" + rack + "' must have 1 to 63 characters.");
        }
        if (weight < 0 || weight > 1000) {
            throw new IllegalArgumentException("Weight " + weight + " is out of range (0 to 1000).");
        }
        seeds = List.copyOf(seeds);
        Objects.requireNonNull(dataDirectory, "dataDirectory");
        if (!dataDirectory.isAbsolute()) {
            throw new IllegalArgumentException("Data directory '" + dataDirectory + "' must be an absolute path.");
        }
    }

    /** The initial members; only this node if it has no seeds. */
    public List<Endpoint> founders() {
        return seeds.isEmpty() ? List.of(endpoint) : seeds;
    }
}
