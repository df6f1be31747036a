package io.annulus.itests.soak.cluster;

import io.annulus.itests.soak.check.Ending;
import java.util.List;

/** How a call to a node ended. The only field of a failure is its message. */
public record Reply(String node, Ending ending, List<String> fields) {

    /** Adds the call to the message of a failure. */
    public Reply naming(String call) {
        return ending.succeeded() ? this : new Reply(node, ending, List.of(fields.get(0) + " (" + call + ")"));
    }

    /** The fields after the guarantee. */
    public List<Long> numbers() {
        return fields.stream().skip(1).map(Long::valueOf).toList();
    }
}
