package io.annulus.benchmarks.interfaces;

/** Turns a wrong result into an exception, which fails its row. Any thread. */
final class Checks {

    private Checks() {}

    static void require(boolean isRight, String key) {
        if (!isRight) {
            throw new IllegalStateException("The call returned a wrong result for the key '" + key + "'.");
        }
    }
}
