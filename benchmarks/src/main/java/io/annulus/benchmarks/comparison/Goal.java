package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.cluster.Task;
import io.annulus.rig.options.Options;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A bound for a figure, or for its ratio to the same figure of another turn.
 *
 * @param row the name in {@code --rows}
 * @param field the figure in the results. More is better for {@link #RATE}, and less for all others.
 */
record Goal(String row, String title, String field, Turn own, Optional<Turn> base, double bound) {
    static final String RATE = "ops_per_s";

    private static final Turn OWN_WRITES = new Turn(Side.CURRENT, Task.WRITES);

    /** In the order of measurement. Rows that leave much data behind come late. */
    static final List<Goal> ALL = List.of(
            against(Side.HAZELCAST, Task.WRITES, "Plain puts, ops/s", RATE, 0.7),
            against(Side.RELEASE, Task.WRITES, "Plain puts, ops/s", RATE, 1.5),
            toOwnWrites("ethernet", "Writes at MTU 1,500, ops/s", new Turn(Side.ETHERNET, Task.WRITES), 0.85),
            new Goal("allocation", "Allocated per put, kB", "allocated_kb_per_op", OWN_WRITES, Optional.empty(), 12),
            against(Side.RELEASE, Task.MIX, "50/50 mix, ops/s", RATE, 1.4),
            against(Side.HAZELCAST, Task.MIX, "50/50 mix, ops/s", RATE, 0.85),
            against(Side.RELEASE, Task.READS, "Plain gets, ops/s", RATE, 1),
            against(Side.RELEASE, Task.MIX_1000, "CPU at 1,000 ops/s, us/op", "cpu_without_jit_us_per_op", 1),
            against(Side.RELEASE, Task.IDLE, "Idle node, % of a core", "percent_of_core_per_node", 1),
            against(Side.RELEASE, Task.HEAP, "Live heap of a node, MiB", "live_heap_mib", 1),
            against(Side.RELEASE, Task.YCSB, "YCSB A, 64 threads, ops/s", RATE, 1.5),
            against(Side.RELEASE, Task.UPDATE, "update(), ops/s", RATE, 0.9),
            against(Side.RELEASE, Task.LWW, "Last-write-wins writes, ops/s", RATE, 1),
            against(Side.RELEASE, Task.LARGE, "Writes of 100 kB, ops/s", RATE, 1.7),
            against(Side.RELEASE, Task.UNIFORM, "Writes on uniform keys, ops/s", RATE, 1.25),
            against(Side.RELEASE, Task.KILL, "Slowest after a kill, ms", "slowest_ms", 1),
            against(Side.HAZELCAST, Task.COLD, "Cold load, ops/s", RATE, 0.7));

    private static Goal against(Side side, Task task, String title, String field, double bound) {
        return new Goal(
                Options.label(task),
                title,
                field,
                new Turn(Side.CURRENT, task),
                Optional.of(new Turn(side, task)),
                bound);
    }

    private static Goal toOwnWrites(String row, String title, Turn own, double bound) {
        return new Goal(row, title, RATE, own, Optional.of(OWN_WRITES), bound);
    }

    /** The turns of all goals in one stage alternate with each other. */
    Task stage() {
        return own.task();
    }

    Stream<Turn> turns() {
        return Stream.concat(Stream.of(own), base.stream());
    }

    boolean isMetBy(double value) {
        return field.equals(RATE) ? value >= bound : value <= bound;
    }
}
