package io.annulus.simulator.fake;

/** The seed of a random test, which the system property {@code annulus.seed} overrides. It is printed, so that a failure can be replayed. */
public final class Seeds {
    private Seeds() {}

    public static long seed() {
        return seed(1);
    }

    public static long seed(long byDefault) {
        long seed = Long.getLong("annulus.seed", byDefault);
        System.out.println("annulus.seed=" + seed);
        return seed;
    }
}
