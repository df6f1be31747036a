package io.annulus.storage.memory;

import io.annulus.storage.file.InputFile;
import io.annulus.storage.file.OutputFile;
import io.annulus.storage.file.ScarceException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The content of a file, in pages, so that growing copies nothing. Its monitor orders the writer and the readers. */
final class MemoryFile {

    static final int PAGE_BYTES = 4 << 10;

    private final AtomicLong freeBytes;
    private final List<byte[]> pages = new ArrayList<>();
    private long size;

    /** Names and open handles. */
    private int references = 1;

    MemoryFile(AtomicLong freeBytes) {
        this.freeBytes = freeBytes;
    }

    synchronized void retain() {
        references++;
    }

    synchronized void release() {
        if (--references == 0) {
            freeBytes.addAndGet((long) pages.size() * PAGE_BYTES);
            pages.clear();
        }
    }

    Handle open(String name) {
        retain();
        return new Handle(name);
    }

    private void append(ByteBuffer bytes) throws ScarceException {
        while (bytes.hasRemaining()) {
            int offset = (int) (size % PAGE_BYTES);
            if (offset == 0) {
                addPage();
            }
            int length = Math.min(bytes.remaining(), PAGE_BYTES - offset);
            bytes.get(pages.get(pages.size() - 1), offset, length);
            size += length;
        }
    }

    private void addPage() throws ScarceException {
        if (freeBytes.getAndUpdate(free -> free < PAGE_BYTES ? free : free - PAGE_BYTES) < PAGE_BYTES) {
            throw new ScarceException("the storage has reached in.memory.bytes; delete data or raise the limit", null);
        }
        pages.add(new byte[PAGE_BYTES]);
    }

    private void copy(long position, ByteBuffer target) {
        long next = position;
        while (target.hasRemaining()) {
            int offset = (int) (next % PAGE_BYTES);
            int length = Math.min(target.remaining(), PAGE_BYTES - offset);
            target.put(pages.get((int) (next / PAGE_BYTES)), offset, length);
            next += length;
        }
    }

    /** Keeps the content alive until it is closed. */
    final class Handle implements InputFile, OutputFile {
        private final String name;
        private final AtomicBoolean isClosed = new AtomicBoolean();

        private Handle(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public long size() {
            synchronized (MemoryFile.this) {
                return size;
            }
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            synchronized (MemoryFile.this) {
                requireOpen();
                if (position + target.remaining() > size) {
                    throw new EOFException(name + " ends at " + size + ", before " + (position + target.remaining()));
                }
                copy(position, target);
            }
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            synchronized (MemoryFile.this) {
                requireOpen();
                append(bytes);
            }
        }

        @Override
        public void sync() throws IOException {
            requireOpen();
        }

        @Override
        public void close() {
            if (isClosed.compareAndSet(false, true)) {
                release();
            }
        }

        private void requireOpen() throws ClosedChannelException {
            if (isClosed.get()) {
                throw new ClosedChannelException();
            }
        }
    }
}
