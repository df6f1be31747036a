package io.annulus.itests.soak.check;

import java.util.Map;

/**
 * The resources of one process at one time.
 *
 * @param peers the other nodes of the cluster
 */
public record Sample(String node, long pid, long millis, int peers, Map<Resource, Double> usage) {

    public double of(Resource resource) {
        return usage.get(resource);
    }
}
