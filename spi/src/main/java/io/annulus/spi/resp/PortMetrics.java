package io.annulus.spi.resp;

/** The names under which a Redis port reports to the doctor and to other nodes. */
public final class PortMetrics {
    /** The heap that its buffers and scripts may use. */
    public static final String MEMORY_LIMIT = "resp.memory.limit.bytes";

    /** With a command's name appended, how often that was refused. The name goes a day after its last refusal. */
    public static final String REFUSED = "resp.refused.";

    /** 1 while it accepts clients, or else 0. The node passes it on in its report, so that other nodes notice the loss of its port. */
    public static final String ACCEPTING = "resp.accepting";

    private PortMetrics() {}
}
