package io.annulus.storage.value;

import io.annulus.api.storage.Compression;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A large record that another thread may pack while it waits for the log. Nobody waits for that thread: what it has not finished is
 * packed by who writes it.
 */
public final class PackedAhead implements Runnable {
    private final Packing packing;
    private final Compression compression;

    /** Taken by who comes first, the packing thread or the writing one; so a task that was overtaken holds no bytes. */
    private final AtomicReference<byte[]> plain;

    /** Set by the packing thread, taken by the writing one. */
    private volatile Optional<ByteBuffer> packed = Optional.empty();

    /** Of a record that nobody changes. */
    public PackedAhead(Packing packing, Compression compression, byte[] record) {
        this.packing = packing;
        this.compression = compression;
        this.plain = new AtomicReference<>(record);
    }

    @Override
    public void run() {
        byte[] record = plain.getAndSet(null);
        if (record != null) {
            ByteBuffer lent = packing.pack(compression, record, record.length);
            packed = Optional.of(ByteBuffer.allocate(lent.remaining()).put(lent).flip());
        }
    }

    /** The packed form if it is ready, once; nothing is begun after this. */
    public Optional<ByteBuffer> take() {
        plain.set(null);
        Optional<ByteBuffer> ready = packed;
        packed = Optional.empty();
        return ready;
    }
}
