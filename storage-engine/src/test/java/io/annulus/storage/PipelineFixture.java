package io.annulus.storage;

import io.annulus.api.cluster.NodeId;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.storage.StoreIdentity;
import io.annulus.storage.file.Directory;
import io.annulus.storage.log.CommitLog;
import io.annulus.storage.sstable.BlockCodec;
import io.annulus.storage.testkit.SimulatedDirectory;
import io.annulus.storage.testkit.SimulatedEngine;
import io.annulus.storage.testkit.SimulatedSegments;
import java.io.IOException;
import java.util.function.Consumer;
import net.jpountz.lz4.LZ4Factory;

/** What tests of the way of a write have in common. */
final class PipelineFixture {

    private PipelineFixture() {}

    /** Bounds that nothing meets but the size of memtables. */
    static EngineConfig config(long memtableBytes) {
        return new EngineConfig(
                memtableBytes,
                1L << 50,
                1 << 20,
                1000,
                1000,
                0,
                0,
                new EngineConfig.ValueSizes(
                        EngineConfig.SEPARATE_BYTES, EngineConfig.DIRECT_BYTES, EngineConfig.LONE_BYTES),
                new CompactionConfig(1, 1 << 20, 0));
    }

    /** An engine on a new disk in memory. */
    static LsmEngine open(SimulatedFiles disk, EventLoop loop, EngineThreads threads, EngineConfig config)
            throws IOException {
        Directory root = SimulatedDirectory.top(disk);
        CommitLog log = SimulatedSegments.log(root);
        BlockCodec codec = new BlockCodec(LZ4Factory.safeInstance());
        return BareEngine.open(
                new EngineParts(root, log, codec, loop, threads, config, failingEvents(), () -> 0),
                new StoreIdentity(new NodeId("n1"), SimulatedEngine.STORE_ID, 7, 1),
                false);
    }

    /** Fails the test at whatever an operator would be told. */
    static EngineEvents failingEvents() {
        return events(cause -> {
            throw new AssertionError(cause);
        });
    }

    /** Hands on the cause of whatever an operator would be told. */
    static EngineEvents events(Consumer<Throwable> told) {
        return new EngineEvents() {
            @Override
            public void fenced(Throwable cause) {
                told.accept(cause);
            }

            @Override
            public void compactionStopped(String of, Throwable cause) {
                told.accept(cause);
            }
        };
    }
}
