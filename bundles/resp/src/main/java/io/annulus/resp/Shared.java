package io.annulus.resp;

import io.annulus.api.Annulus;

/** What all connections of a server have in common. */
record Shared(RespConfig config, Databases databases, Budget budget, Window window, Statistics statistics) {
    Shared(Annulus annulus, RespConfig config) {
        this(
                config,
                new Databases(annulus),
                new Budget(config.maxBufferBytes()),
                new Window(config.maxBufferBytes()),
                new Statistics());
    }
}
