package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.ProcFs;
import java.io.IOException;
import java.util.List;

/**
 * A snapshot of cumulative resource counters.
 *
 * @param generatorMicros CPU time of the load generator, including the node it hosts
 * @param nodesMicros CPU time of the node processes
 * @param compilerMicros the part of both that the JIT compilers used
 * @param writtenBytes bytes that the generator and the nodes have sent to storage
 * @param nodeMemoryMib mean resident memory of the node processes
 */
record Usage(
        long nanos,
        long generatorMicros,
        long nodesMicros,
        long compilerMicros,
        long machineMicros,
        long stealMicros,
        long writtenBytes,
        long diskFlushes,
        double nodeMemoryMib) {

    static Usage sample(LocalCluster nodes) throws IOException {
        List<Long> nodePids = nodes.children().stream().map(ChildProcess::pid).toList();
        long nanos = System.nanoTime();
        long self = ProcessHandle.current().pid();
        long nodesMicros = 0;
        long compilerMicros = ProcFs.compilerMicros(self);
        long writtenBytes = ProcFs.io(self, "write_bytes");
        double memoryMib = 0;
        for (long pid : nodePids) {
            nodesMicros += ProcFs.cpuMicros(pid);
            compilerMicros += ProcFs.compilerMicros(pid);
            writtenBytes += ProcFs.io(pid, "write_bytes");
            memoryMib += ProcFs.memoryMib(pid, "VmRSS");
        }
        return new Usage(
                nanos,
                ProcFs.cpuMicros(self),
                nodesMicros,
                compilerMicros,
                ProcFs.machineBusyMicros(),
                ProcFs.machineStealMicros(),
                writtenBytes,
                ProcFs.diskFlushes(),
                memoryMib / nodePids.size());
    }

    long microsWithoutJitSince(Usage earlier) {
        long all = nodesMicros + generatorMicros - earlier.nodesMicros - earlier.generatorMicros;
        return Math.max(0, all - Math.max(0, compilerMicros - earlier.compilerMicros));
    }

    /** Reports the cost of the operations that ended after an earlier snapshot. */
    void reportSince(Usage earlier, double operations, Result result) {
        double micros = (nanos - earlier.nanos) / 1e3;
        double nodes = nodesMicros - earlier.nodesMicros;
        double total = nodes + generatorMicros - earlier.generatorMicros;
        result.put("seconds", micros / 1e6)
                .put("cpu_us_per_op", total / operations)
                .put("node_processes_cpu_us_per_op", nodes / operations)
                .put("cores", total / micros)
                .put("jit_percent", 100 * Math.max(0, compilerMicros - earlier.compilerMicros) / total)
                .put("other_cores", Math.max(0, machineMicros - earlier.machineMicros - total) / micros)
                .put("stolen_cores", (stealMicros - earlier.stealMicros) / micros)
                .put("disk_bytes_per_op", (writtenBytes - earlier.writtenBytes) / operations)
                .put("disk_flushes_per_s", (diskFlushes - earlier.diskFlushes) / micros * 1e6)
                .put("node_memory_mib", nodeMemoryMib);
    }
}
