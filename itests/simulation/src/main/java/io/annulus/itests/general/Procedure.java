package io.annulus.itests.general;

/** An action of the operator that may leave something to finish later. No storm starts or stops nodes while one of these methods runs. */
interface Procedure {

    /** Returns whether the step had an effect. */
    boolean step(Region region);

    /** Called once after the faults have ended and all nodes are back. */
    default void tidyUp(Region region) {}

    /** Does what problems ask for. Returns whether nothing was left to do. */
    default boolean tend(Region region) {
        return true;
    }
}
