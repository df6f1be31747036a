package io.annulus.benchmarks.interfaces;

import java.util.concurrent.CompletionStage;

/** Turns a failed call or a wrong result into an exception, which fails its row. Any thread. */
final class Checks {

    private Checks() {}

    static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    static void require(boolean isRight, String key) {
        if (!isRight) {
            throw new IllegalStateException("The call returned a wrong result for the key '" + key + "'.");
        }
    }
}
