package io.annulus.regions;

/** Runs a task when all steps that were added before its start have ended. Owned by the event loop. */
final class Countdown {
    private final Runnable then;
    private int open = 1;

    Countdown(Runnable then) {
        this.then = then;
    }

    /** Adds a step, and returns what ends it. */
    Runnable add() {
        open++;
        return this::oneEnded;
    }

    void start() {
        oneEnded();
    }

    private void oneEnded() {
        if (--open == 0) {
            then.run();
        }
    }
}
