package io.annulus.replication.context;

import io.annulus.spi.ring.Generation;

/**
 * The name of a keyspace in messages and hints. It includes the generation, and marks the writes that came from another region, so that owners do
 * not send them on. An operation keeps the name with which it began. Owned by the event loop.
 */
public final class WireName {
    private static final char RELAYED = '<';

    private final String text;
    private final WireName plain;
    private final WireName relayed;
    private boolean hasEnded;

    WireName(String keyspace, Generation generation) {
        this.text = generation.wireName(keyspace);
        this.plain = this;
        this.relayed = new WireName(this);
    }

    private WireName(WireName plain) {
        this.text = plain.text + RELAYED;
        this.plain = plain;
        this.relayed = this;
    }

    public boolean isRelayed() {
        return relayed == this;
    }

    /** Whether the keyspace has been truncated or dropped, so that nothing may be stored under this name. */
    public boolean hasEnded() {
        return plain.hasEnded;
    }

    String text() {
        return text;
    }

    WireName relayed() {
        return relayed;
    }

    void end() {
        hasEnded = true;
    }
}
