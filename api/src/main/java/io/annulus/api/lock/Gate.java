package io.annulus.api.lock;

import io.annulus.api.AnnulusException;
import java.util.concurrent.locks.ReentrantLock;

/** Where the threads of this process queue for one lock, so that only the first asks the cluster. */
final class Gate {
    final ReentrantLock threads = new ReentrantLock(true);

    /** The holds and the waiting calls. Guarded by the entry of {@link Locks} that has this gate. */
    int users;

    /** Guarded by {@link #threads}. */
    Grant grant;

    /** The latest failure to reach the cluster. Written by the first thread, read by those that waited behind it. */
    volatile AnnulusException failure;
}
