package io.annulus.benchmarks.cluster;

/** Decides when a warm-up is over: the rate has stopped rising, and the JIT compilers have little left to do. One thread. */
final class Plateau {
    private static final double RISE = 1.03;
    private static final double MAX_JIT_PERCENT = 5;

    private final int patience;
    private double best;
    private int stepsWithoutRise;

    /** @param patience how many consecutive steps must fail to beat the best earlier one */
    Plateau(int patience) {
        this.patience = patience;
    }

    boolean isReachedBy(double rate, double jitPercent) {
        stepsWithoutRise++;
        if (rate > RISE * best) {
            best = rate;
            stepsWithoutRise = 0;
        }
        return stepsWithoutRise >= patience && jitPercent < MAX_JIT_PERCENT;
    }
}
