package io.annulus.resp;

import io.annulus.api.Annulus;

/**
 * What all connections of a server have in common.
 *
 * @param scriptWindow apart from the other, so that slow scripts hold up no other commands
 */
record Shared(
        RespConfig config,
        Databases databases,
        Budget budget,
        Window window,
        Window scriptWindow,
        Scripts scripts,
        Sentinel sentinel,
        Statistics statistics) {
    static Shared of(Annulus annulus, RespConfig config) {
        Databases databases = new Databases(annulus);
        return new Shared(
                config,
                databases,
                new Budget(config.maxBufferBytes()),
                new Window(config.maxBufferBytes()),
                new Window(config.maxBufferBytes() / 2),
                new Scripts(config.commands().scriptLimits()),
                new Sentinel(annulus, databases, config),
                new Statistics());
    }
}
