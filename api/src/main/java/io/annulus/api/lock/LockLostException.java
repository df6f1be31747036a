package io.annulus.api.lock;

/** A lock's lease ended before its thread unlocked it, so another holder may have had the lock at the same time. */
public final class LockLostException extends IllegalMonitorStateException {
    private static final long serialVersionUID = 1L;

    LockLostException(String name, long token) {
        super("Lock '" + name + "' with token " + token
                + " was lost, because this node was paused, cut off, drained or stopped."
                + " Another holder may have it. Stop the guarded work, and unlock once for each successful lock call.");
    }
}
