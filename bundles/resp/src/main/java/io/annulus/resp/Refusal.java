package io.annulus.resp;

import java.util.concurrent.CompletionException;

/** An error reply. Its message starts with the error code, such as {@code ERR}. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Refusal(String message) {
        super(message, null, false, false);
    }

    static Refusal syntax() {
        return new Refusal("ERR syntax error");
    }

    static Refusal unsupported(String what, String reason) {
        return new Refusal("ERR " + what + " is not supported: " + reason + ".");
    }

    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
