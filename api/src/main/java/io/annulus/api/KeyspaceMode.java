package io.annulus.api;

/** How a keyspace treats concurrent writes of one key. */
public enum KeyspaceMode {
    /** They are kept as siblings until a write that has seen them replaces them. */
    CAUSAL("causal"),
    /** The write with the later timestamp is kept and the other is discarded; see {@link DiscardListener}. */
    LAST_WRITE_WINS("last-write-wins");

    private final String text;

    KeyspaceMode(String text) {
        this.text = text;
    }

    /** The name in configuration files. */
    public String text() {
        return text;
    }
}
