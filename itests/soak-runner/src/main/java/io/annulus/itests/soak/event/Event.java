package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import java.io.IOException;

/** Something that happens to the cluster. Its class name, in lower case, names it in the log and on the page. */
interface Event {

    default boolean isPossible(Cluster cluster) {
        return true;
    }

    /** Announces the errors and problems that it causes, acts, and returns a few words for the page when the cause is over. */
    String run(Scene scene) throws IOException, InterruptedException;
}
