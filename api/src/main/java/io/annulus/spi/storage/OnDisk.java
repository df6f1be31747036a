package io.annulus.spi.storage;

/** Implemented by a node's {@code Records}, so that an export can spare that node's disk reserve. */
public interface OnDisk {
    /** Does not block; any thread. */
    DiskSpace space();
}
