package io.annulus.replication.context;

import io.annulus.spi.ring.Generation;

/** The name of a keyspace in messages and hints, which includes the generation. An operation keeps the one with which it began. Owned by the event loop. */
public final class WireName {
    private final String text;
    private boolean hasEnded;

    WireName(String keyspace, Generation generation) {
        this.text = generation.wireName(keyspace);
    }

    /** Whether the keyspace has been truncated or dropped, so that nothing may be stored under this name. */
    public boolean hasEnded() {
        return hasEnded;
    }

    String text() {
        return text;
    }

    void end() {
        hasEnded = true;
    }
}
