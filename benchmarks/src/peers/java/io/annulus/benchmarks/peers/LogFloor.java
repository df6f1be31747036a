package io.annulus.benchmarks.peers;

import io.annulus.runtime.PackageOpener;
import io.annulus.runtime.system.RunningJvm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import net.openhft.posix.PosixAPI;
import peers.storage.Engine;

/**
 * No engine, but a Chronicle queue that is synced after each value, and eight bytes for each key: no memtable, no cache, no thread. Its
 * resident memory in the groups of synced writes is what an engine with such a log starts from; its speed means nothing. Any thread.
 */
public final class LogFloor implements Engine {
    /** The harness has up to 100,000 keys there, and leaves each second number out. */
    private static final int NUMBERS = 200_000;

    /** By number of the key; 0 for none. The harness opens a directory again with another instance, and nothing is recovered here. */
    private static final int[] OFFSETS = new int[NUMBERS];

    static {
        new PackageOpener(new RunningJvm()).open();
        System.setProperty("chronicle.analytics.disable", "true");
        System.setProperty("chronicle.announcer.disable", "true");
        System.setProperty("chronicle.disk.monitor.disable", "true");
        System.setProperty("background.releaser.thread", "false");
        PosixAPI.useNoOpPosixApi();
    }

    private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
    private SingleChronicleQueue queue;
    private ExcerptAppender appender;
    private FileChannel file;

    @Override
    public void open(Path dir, Settings settings) throws IOException {
        queue = SingleChronicleQueueBuilder.binary(dir).timeProvider(() -> 0).build();
        appender = queue.createAppender();
        appender.singleThreadedCheckDisabled(true);
        append(new byte[0]);
        file = FileChannel.open(appender.currentFile().toPath());
    }

    @Override
    public synchronized void put(byte[] key, byte[] value) throws IOException {
        OFFSETS[number(key)] = append(value);
        flush();
    }

    @Override
    public synchronized byte[] get(byte[] key) throws IOException {
        int offset = OFFSETS[number(key)];
        if (offset == 0) {
            return null;
        }
        file.read(length.clear(), offset);
        byte[] value = new byte[length.getInt(0)];
        file.read(ByteBuffer.wrap(value), offset + Integer.BYTES);
        return value;
    }

    @Override
    public synchronized void delete(byte[] key) {
        OFFSETS[number(key)] = 0;
    }

    @Override
    public void flush() throws IOException {
        file.force(false);
    }

    @Override
    public void close() throws IOException {
        file.close();
        queue.close();
    }

    private int append(byte[] value) {
        try (DocumentContext excerpt = appender.writingDocument()) {
            Bytes<?> bytes = excerpt.wire().bytes();
            bytes.singleThreadedCheckDisabled(true);
            int offset = Math.toIntExact(bytes.writePosition());
            bytes.writeInt(value.length).write(value);
            return offset;
        }
    }

    private static int number(byte[] key) {
        return Math.toIntExact(ByteBuffer.wrap(key).getLong());
    }
}
