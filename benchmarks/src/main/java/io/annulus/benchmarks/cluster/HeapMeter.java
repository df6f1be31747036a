package io.annulus.benchmarks.cluster;

import com.sun.management.ThreadMXBean;
import io.annulus.benchmarks.harness.Machine;
import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Result;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;

/** Measures the heap of this JVM. One thread. */
final class HeapMeter implements Program.Server {
    /** The request for the bytes allocated so far. A thread that has ended counts as it did at the last request before. */
    static final String ALLOCATED = "allocated";

    /** The request for the bytes that remain after a full collection. */
    static final String LIVE = "live";

    private final Map<Long, Long> allocatedByThread = new HashMap<>();

    /** The result has one number, named as the request. */
    @Override
    public Result answer(String request) {
        return new Result().put(request, request.equals(LIVE) ? Machine.liveHeap() : allocatedBytes());
    }

    private long allocatedBytes() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        for (long id : threads.getAllThreadIds()) {
            allocatedByThread.merge(id, threads.getThreadAllocatedBytes(id), Math::max);
        }
        return allocatedByThread.values().stream().mapToLong(Long::longValue).sum();
    }
}
