package io.annulus.itests.soak.load;

/** One kind of traffic of one lane. */
interface Workload {
    /** Makes about two calls. */
    void step();

    /** Checks all that it has written, after all lanes have stopped. */
    void readBack();
}
