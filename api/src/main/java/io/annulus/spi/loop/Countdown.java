package io.annulus.spi.loop;

/** Runs a task when all steps that were added before its start have ended. Owned by the event loop. */
public final class Countdown {
    private final Runnable then;
    private int open = 1;

    public Countdown(Runnable then) {
        this.then = then;
    }

    /** Adds a step, and returns what ends it. */
    public Runnable add() {
        open++;
        return this::oneEnded;
    }

    public void start() {
        oneEnded();
    }

    private void oneEnded() {
        if (--open == 0) {
            then.run();
        }
    }
}
