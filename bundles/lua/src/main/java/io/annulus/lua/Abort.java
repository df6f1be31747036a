package io.annulus.lua;

import io.annulus.spi.resp.ScriptRefusedException;

/** Ends a script. It is an {@code Error} because the interpreter turns every exception into one that a script can catch. */
final class Abort extends Error {
    private static final long serialVersionUID = 1L;

    Abort(RuntimeException reason) {
        super(null, reason, false, false);
    }

    Abort(String message) {
        this(new ScriptRefusedException(message));
    }

    RuntimeException reason() {
        return (RuntimeException) getCause();
    }
}
