package io.annulus.api;

/** How a keyspace orders the writes of a key: the {@code mode} of its configuration. Later releases may add constants. */
public enum KeyspaceKind {
    /** Concurrent writes are kept as siblings until a write that has seen them replaces them. */
    CAUSAL(KeyspaceMode.CAUSAL.text()),
    /** The write with the later timestamp wins. */
    LAST_WRITE_WINS(KeyspaceMode.LAST_WRITE_WINS.text()),
    /** The key's owners decide every operation by consensus. Only this kind has conditional writes and leases. */
    LINEARIZABLE(KeyspaceSettings.LINEARIZABLE);

    private final String text;

    KeyspaceKind(String text) {
        this.text = text;
    }

    /** The value of {@code mode} in a configuration. */
    public String text() {
        return text;
    }
}
