package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.cluster.Task;
import io.annulus.benchmarks.harness.Arguments;

/** A task on one cluster. */
record Turn(Side side, Task task) {
    String label() {
        return Arguments.label(side) + " " + Arguments.label(task);
    }
}
