package io.annulus.itests.general;

/** Takes the file of a keyspace away, and brings it back. */
final class KeyspaceAbsences implements Procedure {

    KeyspaceAbsences(Stage stage, Clients clients, NodeWork nodes, RingWork rings, Weather weather) {}

    @Override
    public boolean step(Region region) {
        return false;
    }
}
