package io.annulus.itests.soak.event;

/** The load runs at five times its rate. That is within the stated limits, so no call may fail. */
final class Burst implements Event {
    private static final int FACTOR = 5;

    @Override
    public String run(Scene scene) throws InterruptedException {
        scene.load().multiplyRate(FACTOR);
        scene.linger();
        scene.load().multiplyRate(1);
        return FACTOR + " times the rate";
    }
}
