package io.annulus.itests.general;

/** Loses most voters, and recovers the ring. */
final class Recoveries implements Procedure {

    Recoveries(Stage stage, Clients clients, NodeWork nodes, RingWork rings, Weather weather) {}

    @Override
    public boolean step(Region region) {
        return false;
    }
}
