package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.cluster.Task;
import io.annulus.rig.options.Options;

/** A task on one cluster. */
record Turn(Side side, Task task) {
    String label() {
        return Options.label(side) + " " + Options.label(task);
    }
}
