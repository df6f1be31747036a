package io.annulus.benchmarks.cluster;

import io.annulus.api.OverloadedException;
import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.load.LatencyHistogram;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/** Counts the operations that end during one measurement window. Any thread. */
final class Window {

    private final LatencyHistogram reads = LatencyHistogram.shared();
    private final LatencyHistogram writes = LatencyHistogram.shared();
    private final LongAdder missing = new LongAdder();
    private final LongAdder wrong = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();

    void onReply(long startNanos, Workload.Outcome outcome) {
        (outcome == Workload.Outcome.WRITTEN ? writes : reads).record(System.nanoTime() - startNanos);
        if (outcome == Workload.Outcome.MISSING) {
            missing.increment();
        } else if (outcome == Workload.Outcome.WRONG) {
            wrong.increment();
        }
    }

    void onFailure(Throwable failure) {
        failed.increment();
        if (failure instanceof OverloadedException || failure.getCause() instanceof OverloadedException) {
            rejected.increment();
        }
        firstFailure.compareAndSet(null, failure);
    }

    /** The number of operations that did not fail. */
    long replies() {
        return reads.count() + writes.count();
    }

    void report(Result result) {
        result.put("ops", replies())
                .put("failed", failed.sum())
                .put("missing", missing.sum())
                .put("wrong", wrong.sum());
        LatencyHistogram all = LatencyHistogram.local();
        all.add(reads);
        all.add(writes);
        all.report("all", result::put);
        result.put("rejected", rejected.sum());
        reads.report("read", result::put);
        writes.report("write", result::put);
        if (firstFailure.get() != null) {
            result.put("first_failure", firstFailure.get().toString());
        }
    }
}
