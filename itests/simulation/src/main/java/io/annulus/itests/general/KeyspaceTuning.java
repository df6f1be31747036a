package io.annulus.itests.general;

/** Changes the settings of a keyspace by command. */
final class KeyspaceTuning implements Procedure {

    KeyspaceTuning(Stage stage, Clients clients, NodeWork nodes, RingWork rings, Weather weather) {}

    @Override
    public boolean step(Region region) {
        return false;
    }
}
