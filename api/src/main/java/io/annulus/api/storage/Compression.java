package io.annulus.api.storage;

/** The compression of SSTable blocks and large records. Each of them records its codec, so the setting can change at any time. */
public enum Compression {
    /** No compression. */
    NONE,
    /** LZ4: fast to compress, and to decompress on each block cache miss. */
    LZ4,
    /** Zstandard: smaller, but several times as expensive to compress and decompress. */
    ZSTD,
}
