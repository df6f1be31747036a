package io.annulus.storage.sstable;

import io.annulus.api.ring.Token;
import io.annulus.storage.merge.EntryKey;
import java.nio.ByteBuffer;

/** Collects the index entries of the data blocks of a new SSTable. One thread. */
final class IndexBuilder {

    private static final byte[] NO_KEY = new byte[0];

    private ByteBuffer bytes = ByteBuffer.allocate(4096).putInt(0);
    private int blocks;
    private Token lastToken;

    /** Adds the next block, with the places of its first and last entries. */
    void add(Footer.Part part, EntryKey first, EntryKey last) {
        boolean cutsToken = first.token().equals(lastToken);
        byte[] key = cutsToken ? first.key() : NO_KEY;
        int size = IndexPage.FIXED_BYTES + key.length;
        if (bytes.remaining() < size) {
            bytes = ByteBuffer.allocate(2 * bytes.capacity() + size).put(bytes.flip());
        }
        bytes.putInt(part.length()).putInt(part.crc());
        bytes.putLong(first.token().high()).putLong(first.token().low());
        bytes.putInt(key.length).put(key);
        lastToken = last.token();
        blocks++;
    }

    ByteBuffer write() {
        return bytes.putInt(0, blocks).flip();
    }
}
