package io.annulus.benchmarks.cluster;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/** One load pattern. Keys are Zipfian, unless the step says otherwise. */
enum Step {
    /** Half reads and half writes, with 64 operations in flight. */
    MIX(0.5, 64, 0),
    /** Only writes, with 64 in flight. */
    WRITES(0, 64, 0),
    /** Only reads, with 64 in flight. */
    READS(1, 64, 0),
    /** The mix, one operation at a time. */
    MIX_SERIAL(0.5, 1, 0),
    /** The mix at a fixed rate of 1,000 operations per second. */
    MIX_1000(0.5, 0, 1000),
    /** Only writes, with 64 in flight, to one key after the other. */
    UNCONTENDED(0, 64, 0);

    private final double readShare;
    private final int inFlight;
    private final int perSecond;

    Step(double readShare, int inFlight, int perSecond) {
        this.readShare = readShare;
        this.inFlight = inFlight;
        this.perSecond = perSecond;
    }

    Load start(Store store, Dataset dataset, Load.Listener listener) {
        AtomicLong turn = new AtomicLong();
        ToLongFunction<SplittableRandom> keys =
                this == UNCONTENDED ? random -> turn.getAndIncrement() % dataset.keys() : dataset::nextZipfian;
        Workload workload = new Workload(store, dataset, keys, readShare);
        return perSecond > 0 ? workload.pace(perSecond, listener) : workload.repeat(inFlight, listener);
    }
}
